package console

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
)

func TestRefundDoesNotChangeTheReasonOfASentForm(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	document, err := json.Marshal(defaults.Policy("CNY"))
	s.must(nil, err)
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.must(nil, s.platform().PutOrder(ctx, "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	amy := s.as(apitest.Agent)
	for _, c := range []struct {
		reason   string
		accepted bool
	}{{"quality", false}, {"return_shipping", true}} {
		page := amy.post(Root+"/pay", "key", client.NewKey(), "do", "ask", "order", "o1", "amount", "12", "reason", c.reason)
		accepted := page.status == http.StatusOK && strings.Contains(page.at, "/records/")
		if accepted != c.accepted {
			t.Errorf("%s: status %d at %s", c.reason, page.status, page.at)
		}
	}
}
