package records

import (
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// findCase is the address of the case with this ID; "" if the person has none.
func findCase(v *shell.Visit, id string) (string, error) {
	id = strings.ToUpper(id)
	no := domain.PayoutOfDispute(id)
	if !domain.IsPayoutNo(no) || !v.Open(&shell.CasePage) {
		return "", nil
	}
	for d, err := range v.Scope().Disputes(v.Context(), client.DisputeFilter{Payout: no}) {
		if err != nil || d.Dispute == id {
			return parts.CaseAddress(id), err
		}
	}
	return "", nil
}

// caseOpening is the form that opens a case, on a payout's record.
type caseOpening struct {
	Kinds       []string
	Why         string // taken from a finding
	ForCustomer bool   // the person may enter a customer's complaint
}

func newCaseOpening(v *shell.Visit) (*caseOpening, error) {
	o := &caseOpening{Kinds: domain.DisputeKinds, ForCustomer: parts.SpeaksForCustomers(v) || v.Administrator != nil}
	id := v.URL.Query().Get("finding")
	if id == "" || !v.Can("list-findings") {
		return o, nil
	}
	list, err := v.Merchant.Findings(v.Context())
	if i := slices.IndexFunc(list.Findings, func(f types.Finding) bool { return f.Finding == id }); i >= 0 {
		why := []rune(id + ": " + list.Findings[i].Why)
		o.Why = string(why[:min(len(why), domain.MaxWhyChars)])
	}
	return o, err
}

// openCase opens a case about a payout, or joins its open one, and leads to it.
func openCase(v *shell.Visit, no string) (any, error) {
	open := types.DisputeOpen{Why: v.Text("why"), Kind: v.Text("kind"), Side: v.Text("side")}
	if open.Why == "" {
		return nil, v.WrongField("why", "case.text.missing")
	}
	var err error
	if open.Claimed, err = parts.OptionalMoney(v, "claimed"); err != nil {
		return nil, err
	}
	if open.AnswerBy, err = deadlineIn(v, "answer_by"); err != nil {
		return nil, err
	}
	speaker := v.Merchant
	if v.Administrator != nil && open.Side == domain.SideCustomer {
		speaker = v.Administrator.Merchant(v.Merchant.ID())
	}
	answer, err := speaker.Contest(v.Context(), no, open, v.Key("dispute"))
	if err != nil {
		return nil, err
	}
	if id := client.DisputeOf(answer.Value); id != "" {
		return v.GoTo(parts.CaseAddress(id))
	}
	return v.GoOn(v.URL.Path) // the same complaint is already part of the open case
}

// deadlineIn is the last second of the day in a field, in the merchant's time zone; nil if the field is empty.
func deadlineIn(v *shell.Visit, field string) (*time.Time, error) {
	if v.Text(field) == "" {
		return nil, nil
	}
	_, next, err := localday.Bounds(v.Text(field), v.Zone)
	end := next.Add(-time.Second)
	if err != nil || !end.After(v.Console.Now()) {
		return nil, v.WrongField(field, "case.due.wrong")
	}
	return &end, nil
}
