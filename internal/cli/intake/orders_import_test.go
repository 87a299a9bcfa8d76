package intake

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/importer"
)

func TestPreviewOfOrdersOnAServerWithoutADryRun(t *testing.T) {
	t.Parallel()
	for location, previews := range map[string]bool{"query.dry_run": true, "body.orders": false} {
		s := openShop(t)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusBadRequest)
			s.check(json.NewEncoder(w).Encode(types.Problem{Status: http.StatusBadRequest, Code: "INVALID", Errors: []types.Mistake{{Location: location}}}))
		}))
		defer server.Close()
		old, err := client.New(server.URL, client.Options{Tokens: apitest.Platform, Tries: 1})
		s.check(err)
		var out strings.Builder
		s.Call.Out = &out
		err = importOrders(t.Context(), s.Session, s.open("order_no,total\nA77,8", importer.OrderForm, nil), old.Merchant("m1"), []string{"m1"}, true, false)
		if (err == nil) != previews || strings.Contains(out.String(), "A77") != previews {
			t.Errorf("%s: %v, after %q", location, err, &out)
		}
	}
}
