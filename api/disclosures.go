package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// recordExport stores who receives personal data in bulk. Call it before sending the data, and send
// nothing if it fails. A call about no merchant is recorded as covering all of them.
func (s *Server) recordExport(ctx context.Context, c *call, export domain.RecordExport) error {
	export.AllMerchants = c.merchant == ""
	return s.recordDisclosure(ctx, c, export)
}

// recordWebhook stores a change of a webhook's URL. from is "" for a new webhook, and to for a removed one.
func (s *Server) recordWebhook(ctx context.Context, c *call, id, from, to string) error {
	if from == to {
		return nil
	}
	return s.recordDisclosure(ctx, c, domain.RecordWebhook{Webhook: id, OldHost: hostOf(from), NewHost: hostOf(to)})
}

// recordDisclosure uses a new key, so that a retry, which discloses again, is recorded again.
func (s *Server) recordDisclosure(ctx context.Context, c *call, command domain.Command) error {
	_, err := s.do(ctx, c, workflow.KeyOrNew(""), command)
	return err
}

// hostOf returns the host of a URL that package webhooks has validated.
func hostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Host
}

func revealedAlready() *problem {
	return newProblem(http.StatusConflict, "REVEALED_ALREADY", "this Idempotency-Key was already used to reveal the data", "use a new Idempotency-Key; each access is recorded as a separate event")
}
