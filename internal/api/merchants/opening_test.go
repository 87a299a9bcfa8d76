package merchants_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func openWorld(t *testing.T) *apitest.World {
	t.Helper()
	w, err := apitest.Open(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = w.Close() })
	return w
}

func registration(currency, policy string) types.MerchantPut {
	return types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: currency, Policy: policy},
		Owner:   &types.Operator{ID: "boss", Phone: "+8613800138000"},
	}
}

// payee_source publishes a policy, which other merchants could then have.
func TestOnlyAnAdministratorGivesThePayeeSource(t *testing.T) {
	t.Parallel()
	w, put := openWorld(t), registration("CNY", "")
	put.PayeeSource = "typed"
	_, err := w.As("platform:m1:backend").Merchant("m1").Put(t.Context(), put)
	denied, _ := errors.AsType[*client.Problem](err)
	if denied == nil || denied.Status != http.StatusForbidden || !strings.Contains(err.Error(), "payee_source") {
		t.Errorf("a credential of one merchant gets %v", err)
	}
	if _, err := w.As(apitest.Platform).Merchant("m1").Put(t.Context(), put); err != nil {
		t.Errorf("the administrator gets %v", err)
	}
}
