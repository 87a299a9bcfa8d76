package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Sources of a payout's account.
const (
	SourceOrder     = "order"      // the platform's order
	SourceUpload    = "upload"     // an order that the merchant's staff uploaded
	SourceTyped     = "typed"      // the request
	SourceClaim     = "claim"      // a claim link that staff had not seen
	SourceClaimSeen = "claim_seen" // a claim link that staff had seen
)

// Link is what happened to one claim link.
type Link struct {
	Number    int       `json:"link_no"`
	ShownTo   []Act     `json:"shown_to,omitempty"` // staff who saw it, each at the first time
	OpenedAt  time.Time `json:"opened_at,omitzero"` // for the first time
	ClaimedAt time.Time `json:"claimed_at,omitzero"`
}

// sourceOf is the source of the account that a request names; "" if it names none.
func sourceOf(t *domain.PayoutTerms) string {
	origin, order := t.PayeeOrigin(), cmp.Or(t.Order, &domain.OrderFacts{})
	switch {
	case origin == "" && (t.Customer == nil || t.Claim == domain.ClaimAccount):
		return ""
	case origin.NotOnOrder() && t.Payee != "" && t.Payee != order.Payee:
		return SourceTyped
	case order.Supplied.Account != "", origin == "" && order.Supplied.Customer != "":
		return SourceUpload
	case origin.NotOnOrder(), origin == "" && order.Customer == "":
		return SourceTyped
	}
	return SourceOrder
}

func (c *Conclusion) noteSource(e domain.Event, step *Step) {
	if issued, ok := e.(domain.ClaimLinkIssued); ok {
		c.Links = append(c.Links, Link{Number: issued.Link})
	}
	if len(c.Links) == 0 {
		return
	}
	link := &c.Links[len(c.Links)-1] // only the latest link works
	switch e.(type) {
	case domain.ClaimLinkShown:
		if !slices.ContainsFunc(link.ShownTo, func(a Act) bool { return a.By == step.By && a.Via == step.Via && a.Person == step.Person }) {
			link.ShownTo = append(link.ShownTo, step.act(""))
		}
	case domain.ClaimLinkOpened:
		link.OpenedAt = step.EffectiveAt
	case domain.PayoutClaimed:
		if link.ClaimedAt, c.Source = step.EffectiveAt, SourceClaim; len(link.ShownTo) > 0 {
			c.Source = SourceClaimSeen
		}
	}
}
