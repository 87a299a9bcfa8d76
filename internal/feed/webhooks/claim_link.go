package webhooks

import (
	"context"
	"encoding/json"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/published"
)

// DeliversLinks reports whether an endpoint with this URL receives claim links.
func (s *Sender) DeliversLinks(address string) bool {
	if s.o.ClaimURL == nil {
		return false
	}
	if normal, err := s.o.Guard.Address(address); err == nil {
		address = normal
	}
	return address == s.o.ClaimAddress
}

// encode returns the body of a delivery. A claim link is cash and owners can add endpoints, so only
// the address that the operator has named gets it, as the CloudEvents attribute claimurl.
func (s *Sender) encode(ctx context.Context, address, merchant string, e *eventstore.Recorded) ([]byte, error) {
	body, err := bus.Encode(e)
	if err != nil {
		return nil, err
	}
	attributes, err := s.payouts.Attributes(ctx, e)
	if body = published.Extend(body, attributes); err != nil || e.Type != domain.TypeName(domain.ClaimLinkIssued{}) || !s.DeliversLinks(address) {
		return body, err
	}
	event, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return nil, err
	}
	issued := event.(domain.ClaimLinkIssued)
	url, err := json.Marshal(s.o.ClaimURL(merchant, issued.Payout, issued.Link))
	return published.Extend(body, append([]byte(`,"claimurl":`), url...)), err
}
