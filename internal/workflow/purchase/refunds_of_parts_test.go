package purchase_test

import "testing"

func TestCopyOfTheWholeEndsNoRefundOfAPart(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for _, feed := range []feed{fromPlatform, fromOwner, forAllShops} {
		for refundOfPart, paid := range map[int]bool{60: true, 90: false} {
			got := m.play(orderStory{feed: feed, steps: []step{
				{do: doUpdate, number: ownNo, says: details{buyer, wholeTotal, 190, "completed", 0}},
				{do: doUpdate, number: part1No, says: details{buyer, partTotal, refundOfPart, "", 0}},
				{do: doPay, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", 3}, amount: 120},
			}})[2]
			if got.paid() != paid {
				t.Errorf("orders of the %s, and a part's refund of %d: %v", feed, refundOfPart, got)
			}
		}
	}
}
