package statementfile

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Part is what one ImportStatement takes of a file.
type Part struct {
	domain.ImportStatement
	Merchant client.Merchant
	Key      string

	file  *fingerprint // nil for a part without a file
	whole string       // the number of the statement that it is a part of
	zone  *time.Location
	rows  []StatementRow // of its lines
}

// statementParts makes the commands of a statement: for each merchant, in parts
// that the domain takes. All lines of a payout, and the payout that has none, are
// in the same part.
func statementParts(ctx context.Context, s *Session, b *Statement) ([]Part, error) {
	byMerchant, err := routed(ctx, s, b)
	if err != nil {
		return nil, err
	}
	names := make([]string, 0, len(byMerchant))
	for name := range byMerchant {
		names = append(names, name)
	}
	slices.Sort(names)
	file, debits := b.fingerprint(), b.unnumberedDebits()
	b.ToPair = 0
	var all []Part
	for _, name := range names {
		m, err := s.profile(ctx, name)
		if err != nil {
			return nil, err
		}
		mine, err := partsOf(ctx, s, m, b, file, debits, byMerchant[name])
		if err != nil {
			return nil, err
		}
		all = append(all, mine...)
	}
	if err := b.File.Err(noStatement); err != nil {
		return nil, err
	}
	return all, nil
}

// partsOf reads the rows of one merchant.
func partsOf(ctx context.Context, s *Session, m *merchant, b *Statement, file *fingerprint, debits *unnumberedDebits, rows []StatementRow) ([]Part, error) {
	currency := m.currency
	zone, err := b.File.Zone(m.zone)
	if err != nil {
		return nil, zoneError(err)
	}
	whole := domain.ImportStatement{Rail: b.Rail, Currency: currency, Account: b.IsBankStatement()}
	lines := make([]domain.StatementLine, len(rows))
	for i, r := range rows {
		lines[i] = r.Parse(currency, zone)
		if lines[i].Confirmed { // a code would make a customer's credit pass for the bank's
			lines[i].Code = cmp.Or(lines[i].Code, bankwords.CauseCode(r.allText()))
		}
		if whole.Account || r.outcome == domain.LineReturned {
			lines[i].BankDate = r.bankDate(zone, m.zone)
		}
	}
	if b.File.Mistakes.Count() > 0 {
		return nil, nil // which the caller tells
	}
	if whole.From, whole.To, err = b.period(lines, m.zone); err != nil {
		return nil, err
	}
	id, err := statementID(ctx, m, b, file, &whole, lines)
	if err != nil {
		return nil, err
	}
	local := func(t time.Time) string { return t.In(m.zone).Format(time.RFC3339) }
	for i, r := range rows {
		if at := lines[i].SettledAt; !at.IsZero() && (at.Before(whole.From) || !at.Before(whole.To)) {
			r.Fault("settled_at", fault.New("statement.outside", "at", local(at), "from", local(whole.From), "to", local(whole.To)))
		}
	}
	var expected []string
	var paid []types.Entry
	err = s.EachPaid(ctx, m.ID(), b.Rail, whole.From, whole.To, func(e *types.Entry) {
		expected, paid = append(expected, e.PayoutNo), append(paid, *e)
	})
	if err != nil {
		return nil, err
	}
	toPair := debits.mayHold(paid, rows)
	b.ToPair += len(toPair)
	slices.Reverse(expected)
	parts := domain.StatementParts(lines, expected)
	var all []Part
	for n, c := range parts {
		p := Part{ImportStatement: whole, Merchant: m.Merchant, whole: id, zone: m.zone, file: file}
		p.Statement = id
		// Only now, so that a file has the parts that earlier releases gave it.
		p.Expected = slices.DeleteFunc(slices.Clone(c.Expected), func(no string) bool { return toPair[no] })
		if len(parts) > 1 {
			p.Statement += "/" + strconv.Itoa(n+1)
		}
		for _, i := range slices.Sorted(slices.Values(c.Lines)) { // as the file has them
			p.Lines, p.rows = append(p.Lines, lines[i]), append(p.rows, rows[i])
		}
		if len(p.rows) > domain.MaxStatementLines { // they are all of one payout
			p.rows[0].Fault("reference", fault.New("statement.repeated", "payout", p.Lines[0].Reference, "most", strconv.Itoa(domain.MaxStatementLines)))
		}
		p.Key = file.key(p.ImportStatement)
		all = append(all, p)
	}
	return all, nil
}

// statementID numbers a statement that has no number of the rail's own, by what it says; one
// without a payout, by its period. One that was imported before keeps the period that it had,
// unless the flags say another: a file that the service fetched and somebody imports once more
// is the same statement, whatever the merchant's days are. A file with the same payouts and rows
// beyond that period is another statement, since it must list the payouts of those days too.
func statementID(ctx context.Context, m *merchant, b *Statement, file *fingerprint, whole *domain.ImportStatement, lines []domain.StatementLine) (string, error) {
	span := b.span(m.zone)
	if b.From != "" || b.fetched() {
		span = nil
	}
	if span == nil && (b.ID != "" || len(b.Rows) == 0) {
		return cmp.Or(b.ID, file.idFor(whole.From, whole.To)), nil
	}
	id, first, longer := file.id, file.firstID, ""
	if span != nil {
		longer = file.idFor(DayOf(span[0], m.zone, 0), DayOf(span[1], m.zone, 1))
	}
	if b.ID != "" {
		id, first, longer, span = b.ID, b.ID, b.ID, settledTimes(lines)
	} else if len(b.Rows) == 0 {
		id = longer
	}
	names := []string{id, first, longer}
	imported, err := m.statements(ctx)
	for _, known := range imported {
		switch was := strings.TrimSuffix(known.Statement, "/1"); {
		case !slices.Contains(names, was):
		case !within(span, known.From, known.To):
			id = longer
		case b.From != "":
			return was, nil
		default:
			whole.From, whole.To = known.From.UTC(), known.To.UTC()
			return was, nil
		}
	}
	return id, err
}

func settledTimes(lines []domain.StatementLine) (all []time.Time) {
	for _, l := range lines {
		if !l.SettledAt.IsZero() {
			all = append(all, l.SettledAt)
		}
	}
	return all
}

// Send submits a part. One that the first release imported has its answer under the key that
// it had then.
func (p *Part) Send(ctx context.Context, s *Session, dry bool) (client.Answer[types.StatementResult], error) {
	in := types.StatementImport{Statement: p.Statement, Rail: p.Rail, From: p.From, To: p.To, Lines: make([]types.StatementLine, len(p.Lines)), Expected: &p.Expected, Account: p.Account}
	if p.Expected == nil {
		in.Expected = &[]string{}
	}
	for i, l := range p.Lines {
		in.Lines[i] = WireLine(l)
	}
	send := func(key string) (client.Answer[types.StatementResult], error) {
		options := append(slices.Clip(s.As), client.WithKey(key))
		if !dry {
			return p.Merchant.ImportStatement(ctx, in, options...)
		}
		// With the import's key, a dry run recognizes a repetition as the import does.
		out, err := p.Merchant.CheckStatement(ctx, in, options...)
		return client.Answer[types.StatementResult]{Value: out, Replayed: out.Repeated}, err
	}
	out, err := send(p.Key)
	var said *client.Problem
	if errors.As(err, &said) && said.Code == "IDEMPOTENCY_KEY_REUSED" { // releases up to 0.7.0 read no cause from a row's words
		for i, r := range p.rows {
			in.Lines[i].Code = r.Text("code")
		}
		out, err = send(p.Key)
	}
	if errors.As(err, &said) && len(said.Failures) > 0 && !said.Replayed && s.Own && p.file != nil {
		then, err := send(statementKey(p.ImportStatement, p.file.first))
		if err == nil && then.Replayed {
			return then, nil
		}
	}
	return out, err
}

// period is what the flags say, else the day that was fetched, else the days of all the
// file's rows. A provider's day is not the merchant's: the payments of the rest of those are in
// another statement.
func (b *Statement) period(lines []domain.StatementLine, zone *time.Location) (from, to time.Time, err error) {
	if b.From != "" {
		if from, err = timeIn(b.From, zone); err != nil {
			return from, to, err
		}
		if to, err = timeIn(b.To, zone); err != nil {
			return from, to, err
		}
		if !from.Before(to) {
			return from, to, usage("period_order", "the period ends before %s, which is not after --from %s", b.To, b.From)
		}
		return from, to, nil
	}
	times := settledTimes(lines)
	if b.fetched() && within(times, b.Begin, b.End) {
		return b.Begin, b.End, nil
	}
	if len(times) < len(lines) {
		return from, to, usage("period", "the statement period is unknown: pass --from and --through, or set settled_at on every line")
	}
	if times = append(times, b.span(zone)...); len(times) == 0 {
		return from, to, usage("empty", "%s, give its period with --from and --through", b.nothing())
	}
	if day, err := timeIn(b.after, zone); err == nil {
		times = append(times, DayOf(day, zone, 1))
	}
	if day, err := timeIn(b.until, zone); err == nil {
		times = append(times, DayOf(day, zone, -1))
	}
	return DayOf(slices.MinFunc(times, time.Time.Compare), zone, 0), DayOf(slices.MaxFunc(times, time.Time.Compare), zone, 1), nil
}

// DayOf is the beginning of the local day of t, some days later.
func DayOf(t time.Time, zone *time.Location, later int) time.Time {
	y, m, d := t.In(zone).Date()
	return localday.Start(y, m, d+later, zone).UTC()
}

// timeIn reads a time: RFC 3339, or a date, which means its start.
func timeIn(text string, zone *time.Location) (time.Time, error) {
	for _, layout := range []string{time.DateOnly, slashedDate} {
		if t, err := time.Parse(layout, text); err == nil {
			return localday.FirstInstant(t, zone), nil
		}
	}
	t, err := parseTime(text)
	return t.UTC(), err
}
