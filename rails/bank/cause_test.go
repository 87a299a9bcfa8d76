package bank

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

func TestCauseOfAPayment(t *testing.T) {
	for _, c := range []struct {
		code, stated string
		want         domain.Cause
	}{
		{"account_closed", "", domain.CausePayee},
		{"insufficient_funds", "", domain.CauseFunds},
		{"USER_CANCELLED", `"other"`, domain.CauseStopped},
		{"account_closed", `"limit"`, domain.CauseLimit},
		{"E42", `{"kind":1}`, ""},
	} {
		if got := (&payment{Code: c.code, Cause: []byte(c.stated)}).cause(); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestWhichProblemsRefuseAnOrder(t *testing.T) {
	for _, c := range []struct {
		method  string
		status  int
		code    string
		refused bool
	}{
		{http.MethodPost, 401, "", true},
		{http.MethodPost, 422, "insufficient_funds", true},
		{http.MethodPost, 500, "insufficient_funds", false},
		{http.MethodPost, 409, "other_content", false},
		{http.MethodPost, 400, "", false},
		{http.MethodGet, 401, "", false},
	} {
		if got := rails.TroubleOf(refused(c.method, c.status, trouble{Code: c.code})); got.Refused != c.refused {
			t.Errorf("%+v: %#v", c, got)
		}
	}
}
