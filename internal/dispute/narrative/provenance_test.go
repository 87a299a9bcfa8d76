package narrative_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

func withAccount(t *testing.T, payee string, order *domain.OrderFacts) *replay.Story {
	t.Helper()
	named := terms
	if named.Payee = payee; order != nil {
		named.Order = new(*order)
		named.Order.ID, named.Order.Total = terms.OrderNo, money
	}
	return story(t, domain.Authorized, replay.OutcomeSMS, act{"agent/secret-amy", "", domain.PayoutRequested{PayoutTerms: named}})
}

func withLink(t *testing.T, acts ...act) *replay.Story {
	t.Helper()
	claim := terms
	claim.Claim = domain.ClaimAccount
	s := story(t, domain.Authorized, replay.OutcomeSMS, append([]act{
		{"agent/secret-amy", "", domain.PayoutRequested{PayoutTerms: claim}}, {"agent/secret-amy", "", domain.ClaimLinkIssued{Link: 1}},
	}, acts...)...)
	s.Payee = &replay.Payee{Pseudonym: "pa_1", Origin: domain.PayeeClaimed}
	return s
}

var (
	shown    = act{"owner/secret-boss", "", domain.ClaimLinkShown{Link: 1}}
	opened   = act{"customer", "", domain.ClaimLinkOpened{Link: 1}}
	claimed  = act{"customer", "", domain.PayoutClaimed{Rail: "alipay"}}
	uploaded = domain.OrderFacts{Payee: "pa_1", Supplied: domain.OrderSupply{By: "owner/secret-boss", Upload: "secret-1", Account: domain.PayeeAdded}}
)

// contested has every fact that can weaken a conclusion.
func contested(t *testing.T) *replay.Story {
	t.Helper()
	s := withLink(t, shown, opened, claimed, act{"owner/secret-boss", "", domain.PayoutApproved{}},
		act{"platform/secret-ops", "", domain.DisputeResolved{Dispute: "P1-D1", Outcome: domain.DisputeUpheld, Recovered: &money, RepaidBy: "staff", BankReference: "secret-bank"}})
	s.Steps[0].Person, s.Steps[0].Credential = "login:secret-a", "reset operator platform/secret-ops"
	s.Steps[5].Person = "login:secret-a"
	s.Steps[6].Person, s.Steps[6].Credential = "token:secret-t", "token idp:secret-i platform/secret-admin"
	at := s.Steps[6].EffectiveAt
	differs := domain.BreakOpened{Break: "secret-B1", Kind: domain.BreakAmountDiffers, Ours: money, State: domain.Paid, Theirs: domain.Money{Minor: 2_00, Currency: "CNY"}, Outcome: domain.LinePaid}
	missing := domain.BreakOpened{Break: "secret-B2", Kind: domain.BreakMissingThere, Ours: money, State: domain.Paid}
	s.State, s.Breaks = domain.Paid, []replay.Break{
		{BreakOpened: differs, Opened: replay.Act{At: at}},
		{BreakOpened: missing, Resolution: domain.ResolvedWrittenOff, Closed: &replay.Act{By: "finance/secret-fred", At: at, Why: "secret note"}},
	}
	return s
}

func TestAccountSource(t *testing.T) {
	for name, test := range map[string]struct {
		story *replay.Story
		want  string
	}{
		"the order's account":     {withAccount(t, "", &domain.OrderFacts{Payee: "pa_1"}), replay.SourceOrder},
		"the order's customer":    {withAccount(t, "", &domain.OrderFacts{Customer: "cu_1"}), replay.SourceOrder},
		"a customer and no order": {withAccount(t, "", nil), replay.SourceTyped},
		"another account":         {withAccount(t, "pa_2", &domain.OrderFacts{Payee: "pa_1"}), replay.SourceTyped},
		"an uploaded account":     {withAccount(t, "", &uploaded), replay.SourceUpload},
		"typed over an upload":    {withAccount(t, "pa_2", &uploaded), replay.SourceTyped},
		"unclaimed":               {withLink(t, opened), ""},
		"claimed":                 {withLink(t, opened, claimed), replay.SourceClaim},
		"seen, then claimed":      {withLink(t, shown, claimed), replay.SourceClaimSeen},
		"claimed, then seen":      {withLink(t, claimed, shown), replay.SourceClaim},
		"seen, then replaced":     {withLink(t, shown, act{"owner", "", domain.ClaimLinkIssued{Link: 2}}, claimed), replay.SourceClaim},
	} {
		if got := replay.Conclude(test.story).Source; got != test.want {
			t.Errorf("%s: the source is %q, want %q", name, got, test.want)
		}
		if page := html(t, test.story, narrative.Options{ForCustomer: true}); strings.Contains(page, "secret") {
			t.Errorf("%s: the customer's page:\n%s", name, page)
		}
	}
}

func TestSeparation(t *testing.T) {
	for _, test := range []struct{ requester, credential, approver, want string }{
		{"", "", "", ""},
		{"login:a", "", "login:b", ""},
		{"login:a", "reset login:c platform/ops", "login:b", ""},
		{"login:a", "", "login:a", replay.SeparationSamePerson},
		{"operator", "", "operator", replay.SeparationSameAccess},
		{"login:a", "reinvited login:b platform/ops", "login:b", replay.SeparationGranted},
		{"token:a", "token token:c owner/secret-boss", "login:b", replay.SeparationGranted},
	} {
		s := approved(t)
		s.Steps[0].Person, s.Steps[0].Credential, s.Steps[2].Person = test.requester, test.credential, test.approver
		if got := replay.Conclude(s).Separation; got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestClaimIsNotCalledTheCustomersOwnAccount(t *testing.T) {
	s := withLink(t, shown, claimed)
	s.Payee.Masked = "bank:****9876"
	if got := strings.Join(narrative.Of(s, narrative.Options{}).Lines(), "\n"); !strings.Contains(got, "Payee: Bank ****9876\n") {
		t.Error(got)
	}
	s.Payee = nil // a sandbox claim names no account
	if got := strings.Join(narrative.Of(s, narrative.Options{}).Lines(), "\n"); !strings.Contains(got, "Payee: whoever used the claim link") {
		t.Error(got)
	}
}
