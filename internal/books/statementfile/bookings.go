package statementfile

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/books/counterparty"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/redact"
)

// maxMovements is the API's limit. A longer file is left out of the bank reconciliation.
const maxMovements = 200_000

// maxRowText is the API's limit, in characters.
const maxRowText = 60

// rowDetail is what the bank reconciliation needs of a row besides its amount.
type rowDetail struct {
	day, text, payout  string
	feeOf              string // the payout that a fee's row names
	party              string // masked
	reversal, returned bool
	charges            units // within the row's change
}

func detailOf(r Row, m movement, s *step, day string) *rowDetail {
	words := strings.Fields(strings.Join(append(r.Texts("kind"), r.Texts("reference")...), " "))
	text := []rune(redact.Personal(strings.Join(words, " ")))
	d := &rowDetail{day: day, text: string(text[:min(len(text), maxRowText)]), reversal: m.reversal}
	d.party = counterparty.Parse(r.Text("counterparty_account") + ", " + r.Text("counterparty_name")).String()
	d.returned = !m.amount.Negative && StatementRow{Row: r}.isCalledReturn()
	if amount, _ := unitsOf(m.amount); s.fee != 0 {
		d.charges = s.change - amount
	}
	return d
}

// name gives the step of a row its payout. s may be nil.
func (s *step) name(payout string) {
	if s != nil && s.detail != nil {
		s.detail.payout = payout
	}
}

// nameAsFee marks the step of a row as a payout's fee, and not its payment. s may be nil.
func (s *step) nameAsFee(payout string) {
	if s != nil && s.detail != nil {
		s.detail.payout, s.detail.feeOf = "", payout
	}
}

// ending is enough of an account's number to tell it from others, and survives a bank's masking.
func ending(number string) string {
	folded := []rune(columns.Fold(number))
	return string(folded[max(len(folded)-4, 0):])
}

// label names an account in the bank reconciliation. camt and MT940 write the same account in several
// ways, so a file with only one leaves it unnamed.
func (t *totals) label(a *account) string {
	if t.unnamed {
		return ""
	}
	return ending(a.number)
}

// coverage is nil unless the file can be used in the bank reconciliation. implied is the currency of
// rows that name none.
func (b *Statement) coverage(implied string) *types.StatementPeriod {
	t := b.totals
	if t == nil || t.steps > maxMovements {
		return nil
	}
	p := &types.StatementPeriod{FirstDay: t.first.day(), LastDay: t.last.day()}
	from, _ := parseTime(b.From)
	if to, err := parseTime(b.To); err == nil && !strings.Contains(b.From+b.To, "T") {
		first, last := from.Format(time.DateOnly), to.AddDate(0, 0, -1).Format(time.DateOnly)
		p.FirstDay, p.LastDay, p.WholeDays = min(cmp.Or(p.FirstDay, first), first), max(p.LastDay, last), true
	}
	for _, a := range t.accounts {
		if a.closing == nil {
			continue
		}
		opening := *a.closing
		for _, s := range a.rows {
			if s.moved {
				opening -= s.change + a.feeFactor*s.fee
			}
		}
		if slices.ContainsFunc(a.days[""], func(s *step) bool { return s.moved && !s.empty }) {
			return nil
		}
		p.Balances = append(p.Balances, types.StatementBalance{Account: t.label(a), Currency: cmp.Or(a.currency, implied), Opening: opening.text(0), Closing: a.closing.text(0)})
	}
	if p.Balances == nil || p.FirstDay == "" {
		return nil
	}
	return p
}

// movements are those of the accounts with a closing balance, each oldest first.
func (t *totals) movements(implied string) (all []types.StatementMovement) {
	for _, a := range t.accounts {
		for _, s := range a.rows {
			d := s.detail
			if a.closing == nil || !s.moved || d == nil {
				continue
			}
			m := types.StatementMovement{Day: d.day, Currency: cmp.Or(a.currency, implied), Account: t.label(a), Text: d.text, Fee: true}
			if fee := d.charges + a.feeFactor*s.fee; fee != 0 {
				m.Amount, m.FeeOf = fee.text(0), cmp.Or(d.payout, d.feeOf)
				all = append(all, m)
			}
			m.FeeOf, m.Return, m.Counterparty = d.feeOf, d.returned, d.party
			if m.Amount, m.Reference, m.Fee, m.Reversal = (s.change - d.charges).text(0), d.payout, s.isFee, d.reversal; d.payout != "" {
				m.Text, m.Counterparty = "", "" // they may name the payee
			}
			if s.change != d.charges {
				all = append(all, m)
			}
		}
	}
	return all
}

// rejectsMovements recognizes movements that are too many or invalid.
func rejectsMovements(err error) bool {
	p, ok := errors.AsType[*client.Problem](err)
	return ok && (p.Code == "INVALID_REQUEST" || p.Status == http.StatusRequestEntityTooLarge)
}
