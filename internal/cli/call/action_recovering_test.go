package call

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestRecoveringHintNamesTheCommand(t *testing.T) {
	err := &client.Unavailable{Err: &client.Problem{Status: http.StatusServiceUnavailable, Code: "RECOVERING"}}
	p := problem.Of((&Action{Key: "k1"}).faulty(err))
	if p.Code != "RECOVERING" || !strings.Contains(p.Try, "amends recover") || !strings.Contains(p.Try, "--idempotency-key k1") {
		t.Errorf("%s: %s", p.Code, p.Try)
	}
}

func TestReplacedHintNamesTheOtherServer(t *testing.T) {
	err := &client.Unavailable{Err: &client.Problem{Status: http.StatusServiceUnavailable, Code: "REPLACED"}}
	if p := problem.Of((&Action{Key: "k1"}).faulty(err)); !strings.Contains(p.Try, "k1 on the server that took over") {
		t.Errorf("%s: %s", p.Code, p.Try)
	}
}
