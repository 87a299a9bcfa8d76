//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// stories are honest situations beside an earlier payout. A step is one of:
//
//	AGENT pays|leaves AMOUNT REASON [ANSWER]   she enters the code, or does not
//	expires                                    the latest request does
//	owner upholds AMOUNT                       a complaint that this is missing of the latest payout
var stories = []struct {
	name, total, steps string
	bank, toDo         []string
}{
	{"a typo that waits", "199.00", "lan leaves 28.00 quality; lan pays 18.00 quality mistake", []string{"18.00"}, nil},
	{"a typo that expired", "199.00", "lan leaves 28.00 quality; expires; lan pays 18.00 quality mistake", []string{"18.00"}, nil},
	{"a resend", "199.00", "bo pays 20.00 quality; lan pays 20.00 quality not_received", []string{"20.00"}, []string{"dispute 20.00"}},
	{"a resend above the order's limit", "30.00", "bo pays 20.00 quality; lan pays 20.00 quality not_received", []string{"20.00"}, []string{"dispute 20.00"}},
	{"a resend on an order that is used up", "20.00", "bo pays 20.00 quality; lan pays 20.00 quality not_received", []string{"20.00"}, []string{"dispute 20.00"}},
	{"a colleague's overlap", "199.00", "bo leaves 20.00 quality; lan pays 18.00 shipping mistake", nil, []string{"code 20.00"}},
	{"a second compensation", "199.00", "bo pays 20.00 quality; lan pays 8.00 quality additional", []string{"20.00", "8.00"}, nil},
	{"the same amount twice", "199.00", "bo pays 20.00 quality; lan pays 20.00 other additional", []string{"20.00", "20.00"}, []string{"review 20.00"}},
	{"a part of a rest", "199.00", "bo pays 5.00 quality; owner upholds 10.00; lan pays 4.00 shipping rest", []string{"4.00", "5.00"}, []string{"dispute 6.00"}},
	{
		"a rest paid in two parts", "199.00", "bo pays 5.00 quality; owner upholds 10.00; lan pays 4.00 shipping rest; bo pays 6.00 other rest",
		[]string{"4.00", "5.00", "6.00"},
		nil,
	},
}

// storyShop has an order and two agents for each story.
type storyShop struct {
	*liveShop
	tabs  map[string]*tab // by agent
	hours int             // that its clock is ahead
}

func TestStoriesEndAlikeAtEveryEntrance(t *testing.T) {
	t.Parallel()
	for name, enter := range entrances {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &storyShop{liveShop: newLiveShop(t), tabs: map[string]*tab{}}
			s.env = append(s.env, offsetFile+"="+filepath.Join(s.dir, "offset"))
			s.setUpInConsole()
			s.ok(s.merchant.Credit(t.Context(), types.Movement{Money: inYuan("3000.00"), Reference: "bank-1"}))
			for n, story := range stories {
				order := s.addCast(n, story.total)
				latest := ""
				for step := range strings.SplitSeq(story.steps, "; ") {
					latest = s.take(enter, order, latest, strings.Fields(step))
				}
				if diff := cmp.Diff([][]string{story.bank, story.toDo}, [][]string{s.bankBook(order), s.toDo(order)}); diff != "" {
					t.Errorf("%s: the bank's book and To do (-want +got):\n%s", story.name, diff)
				}
			}
		})
	}
}

func (s *storyShop) addCast(n int, total string) (order string) {
	order = fmt.Sprintf("story%d", n)
	facts := types.OrderFacts{State: "completed", Customer: "buyer" + order, Total: inYuan(total), Payee: fmt.Sprintf("bank:62220212000791%02d, Lin Yu", n)}
	s.must(s.merchant.PutOrder(s.t.Context(), order, facts))
	for i, name := range []string{"lan", "bo"} {
		s.addAgent(name+order, fmt.Sprintf("139001390%d%d", n, i))
	}
	return order
}

// take takes a step, and returns the latest payout.
func (s *storyShop) take(enter entrance, order, latest string, step []string) string {
	ctx := s.t.Context()
	switch step[0] {
	case "expires":
		s.hours++
		s.must(os.Rename(filepath.Join(s.dir, s.write("next", fmt.Appendf(nil, "%dh", s.hours))), filepath.Join(s.dir, "offset")))
		poll.Until(s.t, "the request expires", func() bool { return s.statusOf(latest) == "EXPIRED" })
		return latest
	case "owner":
		s.ok(s.merchant.Contest(ctx, latest, types.DisputeOpen{Kind: "underpaid", Claimed: new(inYuan(step[2])), Why: "more was promised"}, byOwner))
		s.run("disputes", "resolve", latest, "--outcome", "upheld", "--reason", "we owe the rest")
		return latest
	}
	i := intent{agent: step[0] + order, order: order, amount: step[2], reason: step[3], means: strings.Join(step[4:], "")}
	no := enter(s, i)
	if no == "" || step[1] == "leaves" {
		return no
	}
	receipt, err := s.merchant.Confirm(ctx, no, s.code("", no), client.As("agent/"+i.agent))
	s.must(err)
	if receipt.Value.Status == "AUTHORIZED" {
		s.ok(s.merchant.AwaitPayout(ctx, no))
	}
	return no
}

func (s *storyShop) statusOf(no string) string {
	p, err := s.merchant.Payout(s.t.Context(), no)
	s.must(err)
	return p.Status
}

// bankBook returns the amounts that the bank has paid for an order.
func (s *storyShop) bankBook(order string) (amounts []string) {
	page, err := s.merchant.PayoutsPage(s.t.Context(), client.PayoutFilter{OrderNo: order}, client.Page{})
	s.must(err)
	book, err := os.ReadFile(filepath.Join(s.dir, "bank.jsonl"))
	s.must(err)
	paid := map[string]string{}
	for line := range bytes.Lines(book) {
		var payment struct{ Reference, Amount string }
		s.must(json.Unmarshal(line, &payment))
		paid[payment.Reference] = payment.Amount
	}
	for _, p := range page.Payouts {
		if amount, ok := paid[p.PayoutNo]; ok {
			amounts = append(amounts, amount)
		}
	}
	slices.Sort(amounts)
	return amounts
}

func (s *storyShop) toDo(order string) (rows []string) {
	tasks, err := s.merchant.Tasks(s.t.Context(), byOwner)
	s.must(err)
	for _, task := range tasks.Tasks {
		if task.OrderNo == order {
			rows = append(rows, task.Kind+" "+task.Money.Amount)
		}
	}
	slices.Sort(rows)
	return rows
}
