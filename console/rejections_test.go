package console

import "testing"

func TestRejectionIsKnownToTheNextPayout(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "90.00", "6200000000000013", "AWAITING_APPROVAL")
	s.amy.get(Root+"/pay?order=r1").lacks(t, `id="rejection"`)
	s.must(s.owner().Reject(t.Context(), no, "a false claim"))
	s.amy.get(Root+"/pay?order=r1").has(t, english("todo.review.rejected", "money", "¥90.00", "why", "a false claim"))

	s.sendToCard("", "r1", "30.00", "6200000000000013", "PAID")
	list := s.wang.get(todoAddress)
	list.has(t, english("todo.review.rejected", "money", "¥90.00", "why", ""))
	list.lacks(t, `class="day"`)
}
