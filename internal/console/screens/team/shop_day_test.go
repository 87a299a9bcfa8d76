package team

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/shell"
)

func TestOneChoiceSettlesWhoSendsLinks(t *testing.T) {
	t.Parallel()
	var p domain.Policy
	for _, step := range [][2]string{{"claim", "claim true"}, {"typed", "typed true"}, {"platform", "claim false"}, {"order", "order false"}} {
		v := &shell.Visit{Request: &http.Request{PostForm: url.Values{"payee_source": {step[0]}}}}
		if err := setPayeeSource(v, &p); err != nil || fmt.Sprint(p.PayeeSource, " ", p.ClaimLinksToStaff) != step[1] {
			t.Errorf("%s gives %s, %t, %v", step[0], p.PayeeSource, p.ClaimLinksToStaff, err)
		}
	}
}
