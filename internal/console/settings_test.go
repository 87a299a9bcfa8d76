package console

import (
	"net/http"
	"net/http/httptest"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// suspendWithWebhook is a ledger state. The webhook's endpoint ends it at the first event.
func suspendWithWebhook(s *consoletest.FormSite) {
	s.OpenShop()
	endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusGone) }))
	s.T.Cleanup(endpoint.Close)
	hook, err := s.Owner().AddWebhook(s.T.Context(), types.WebhookPut{Address: endpoint.URL})
	s.Must(nil, err)
	s.Must(s.Platform().Suspend(s.T.Context(), "fake orders"))
	poll.Until(s.T, "the webhook has ended", func() bool {
		hook, err = s.Owner().Webhook(s.T.Context(), hook.ID)
		s.Must(nil, err)
		return hook.State == "gone"
	})
}
