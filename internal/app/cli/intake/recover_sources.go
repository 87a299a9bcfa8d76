package intake

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/workflow/importer"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// payment is what a rail's records show under one payout number.
type payment struct {
	rail, number string
	merchant     string // if a statement or a break names it
	evidence     string
	lines        []domain.StatementLine
	breaks       []openBreak // that its lines have opened
	explained    bool        // an operator closed its break
}

type openBreak struct{ merchant, id, outcome string }

// owner is who requested a lost payout, and for what.
type owner struct{ merchant, orderNo, reason, requestedBy string }

// or fills in what o lacks from another record of the same payout.
func (o owner) or(other owner) owner {
	return owner{cmp.Or(o.merchant, other.merchant), cmp.Or(o.orderNo, other.orderNo), cmp.Or(o.reason, other.reason), cmp.Or(o.requestedBy, other.requestedBy)}
}

// paymentIndex finds the payments of a run while they are collected.
type paymentIndex map[[2]string]*payment

func (r *recovery) index() paymentIndex {
	all := paymentIndex{}
	for _, p := range r.payments {
		all[[2]string{p.rail, p.number}] = p
	}
	return all
}

func (r *recovery) payment(in paymentIndex, rail, number, evidence string) *payment {
	p := in[[2]string{rail, number}]
	if p == nil {
		p = &payment{rail: rail, number: number, evidence: evidence}
		in[[2]string{rail, number}], r.payments = p, append(r.payments, p)
	}
	return p
}

var ownersForm = importer.Form{
	About: "recovery", Most: importer.MaxStatementRows,
	Fields: []columns.Field{
		importer.Field("merchant", columns.Text, true),
		importer.Field("payout_no", columns.Reference, false),
		importer.Field("idempotency_key", columns.Text, false),
		importer.Field("order_no", columns.Reference, false),
		importer.Field("agent", columns.Text, false),
		importer.Field("reason", columns.Text, false),
	},
}

// readOwners reads --payouts, whose non-empty cells override what the events say.
func (r *recovery) readOwners(context.Context) (err error) {
	if r.o.payouts == "" {
		return nil
	}
	file, err := r.a.take(r.o.payouts, ownersForm, tableFlags{})
	defer func() { err = errors.Join(err, file.Close()) }()
	if err != nil {
		return err
	}
	rows, err := file.Hold(true, nil)
	if err != nil {
		return err
	}
	for _, row := range rows {
		o := owner{merchant: row.Text("merchant"), orderNo: row.ID("order_no"), reason: row.Text("reason")}
		if agent := row.Text("agent"); agent != "" {
			o.requestedBy = domain.Actor{Role: domain.RoleAgent, ID: agent}.String()
		}
		number := strings.ToUpper(row.Text("payout_no"))
		if key := row.Text("idempotency_key"); key != "" && number == "" {
			number = ledger.PayoutOfKey(o.merchant, key)
		}
		switch earlier := r.owners[number].merchant; {
		case !slices.Contains(r.merchants, o.merchant):
			row.Errorf("merchant", "merchant %q is not registered", o.merchant)
		case !domain.IsPayoutNo(number):
			row.Errorf("merchant", "the row needs a valid payout_no or an idempotency_key")
		case earlier != "" && earlier != o.merchant:
			row.Errorf("merchant", "payout %s belongs to merchant %s", number, earlier)
		}
		r.owners[number] = o.or(r.owners[number])
	}
	return file.Err("the file has errors; nothing was recovered")
}

// readStatements reads the files of --statement, and downloads the gap's statements of the other rails.
func (r *recovery) readStatements(ctx context.Context) error {
	given := map[string]bool{}
	for _, flag := range r.o.statements {
		rail, file, _ := strings.Cut(flag, "=")
		if rail == "" || file == "" {
			return problem.Usage("invalid --statement %s: use RAIL=FILE", flag)
		}
		if len(r.rails) > 0 && r.connection(rail) == nil {
			return problem.NotFound("live rail "+rail+" not found", r.a.Hint("rails ls"))
		}
		given[rail] = true
		if err := r.readStatement(ctx, &importer.Statement{Rail: rail}, file); err != nil {
			return err
		}
	}
	if r.state.Since == nil {
		return nil
	}
	if len(r.rails) == 0 && len(given) == 0 {
		used, err := r.realRail(ctx)
		if used != "" {
			r.unresolved("rail %s has no settings here: put them back, or pass --statement %s=FILE", used, used)
		}
		return err
	}
	for _, c := range r.rails {
		if !given[c.Name] {
			if err := r.download(ctx, c); err != nil {
				return err
			}
		}
	}
	return nil
}

// realRail is a rail that the ledger went live with; "" if there is none.
func (r *recovery) realRail(ctx context.Context) (name string, err error) {
	err = r.eachEvent(ctx, func(_ string, e domain.Event, _ *types.Event) { name = e.(domain.RailWentLive).Rail }, domain.TypeName(domain.RailWentLive{}))
	return name, err
}

func (r *recovery) connection(rail string) *connection.Connection {
	if i := slices.IndexFunc(r.rails, func(c connection.Connection) bool { return c.Name == rail }); i >= 0 {
		return &r.rails[i]
	}
	return nil
}

// download reads a rail's statement of each day of the gap. One that is unavailable leaves the recovery incomplete.
func (r *recovery) download(ctx context.Context, c connection.Connection) error {
	biller, err := r.a.biller(c.Name)
	if err != nil {
		r.unresolved("rail %s: cannot download statements (%v): pass --statement %s=FILE", c.Name, err, c.Name)
		return nil
	}
	dir, err := os.MkdirTemp("", "amends-recover-")
	if err != nil {
		return err
	}
	r.tempDirs = append(r.tempDirs, dir)
	now := r.a.Now()
	zone := biller.Ready(now).Location()
	for begin := importer.DayOf(r.state.Since.Add(-clockMargin), zone, 0); !begin.After(now) && r.inGap(importer.DayOf(begin, zone, 1)); begin = importer.DayOf(begin, zone, 1) {
		y, m, d := begin.In(zone).Date()
		day := time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
		name, content, err := biller.Bill(ctx, day)
		// Our own bank protocol answers for the day so far. Other providers have nothing before the day's end.
		if errors.Is(err, rails.ErrNoBill) && (c.Kind == "http" || !biller.Ready(day).After(now)) {
			continue
		}
		if err != nil {
			if !begin.After(*r.state.StartedAt) { // later days only have payments that were pending
				r.unresolved("rail %s: the statement of %s is unavailable (%v): retry later, or pass --statement %s=FILE", c.Name, day.Format(time.DateOnly), err, c.Name)
			}
			continue
		}
		name = filepath.Join(dir, filepath.Base(name))
		if err := os.WriteFile(name, content, 0o600); err != nil {
			return err
		}
		if err := r.readStatement(ctx, &importer.Statement{Rail: c.Name, Begin: begin, End: importer.DayOf(begin, zone, 1)}, name); err != nil {
			return err
		}
	}
	return nil
}

// readStatement collects the lines of a file that fall into the gap.
func (r *recovery) readStatement(ctx context.Context, b *importer.Statement, name string) (err error) {
	b.File, err = r.a.take(name, importer.StatementForm, tableFlags{})
	r.statements = append(r.statements, b)
	defer func() { b.Rows = nil }() // only the file and its totals are needed later
	if err != nil {
		return err
	}
	if err := b.Read(); err != nil {
		return err
	}
	if b.IsTradeBill() {
		return problem.Usage("%s is a trade bill, which lists no transfers: use the account's statement of funds", name)
	}
	if err := b.Resolve(ctx, importSession(r.s)); err != nil || len(b.Rows) == 0 {
		return err
	}
	merchant := r.a.Merchant
	if c := r.connection(b.Rail); c != nil && len(c.Merchants) > 0 && slices.Contains(r.merchants, c.Merchants[0]) {
		merchant = c.Merchants[0]
	}
	currency, zone, err := b.RowDefaults(ctx, importSession(r.s), merchant)
	if err != nil {
		return err
	}
	index := r.index()
	for _, row := range b.Rows {
		line := row.Parse(currency, zone)
		if !importer.IsReference(line.Reference) || !r.inGap(line.SettledAt) {
			continue
		}
		p := r.payment(index, b.Rail, line.Reference, "statement "+filepath.Base(name))
		p.merchant = cmp.Or(p.merchant, row.Text("merchant"))
		p.add(line)
	}
	return b.File.Err("the statement has errors; nothing was recovered")
}

// storeStatements stores the originals before anything is booked, so that no booking lacks its evidence.
func (r *recovery) storeStatements(ctx context.Context) error {
	if r.o.dryRun {
		return nil
	}
	for _, b := range r.statements {
		if err := b.StoreOriginal(ctx, importSession(r.s), nil); err != nil {
			return err
		}
	}
	return nil
}

// closeStatements closes the files, and deletes those that were downloaded.
func (r *recovery) closeStatements() (err error) {
	for _, b := range r.statements {
		err = errors.Join(err, b.File.Close())
	}
	for _, dir := range r.tempDirs {
		err = errors.Join(err, os.RemoveAll(dir))
	}
	return err
}

// add ignores a line that another file or a break has supplied.
func (p *payment) add(line domain.StatementLine) {
	if !slices.ContainsFunc(p.lines, func(l domain.StatementLine) bool {
		return l.Outcome == line.Outcome && l.RailID == line.RailID && l.Money == line.Money
	}) {
		p.lines = append(p.lines, line)
	}
}

// readBreaks adds the unknown payments that callbacks and earlier imports have reported.
func (r *recovery) readBreaks(ctx context.Context) error {
	type entry struct {
		domain.BreakOpened
		merchant string
		closed   bool
	}
	var all []*entry
	byID := map[[2]string]*entry{}
	err := r.eachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) {
		switch e := e.(type) {
		case domain.BreakOpened:
			if e.Kind == domain.BreakMissingHere && e.Outcome != domain.LineFailed && importer.IsReference(e.Reference) {
				if e.SettledAt.IsZero() {
					e.SettledAt = call.TimeOf(of.EffectiveAt)
				}
				all = append(all, &entry{BreakOpened: e, merchant: merchant})
				byID[[2]string{merchant, e.Break}] = all[len(all)-1]
			}
		case domain.BreakClosed:
			if b := byID[[2]string{merchant, e.Break}]; b != nil {
				b.closed = true
			}
		}
	}, domain.TypeName(domain.BreakOpened{}), domain.TypeName(domain.BreakClosed{}))
	index := r.index()
	for _, b := range all {
		// Outside the gap, an unknown payment may be fraud or another ledger's: only an operator can claim it.
		p, claimed := index[[2]string{b.Rail, b.Reference}], r.ownerOf(b.Reference).merchant != ""
		if p == nil && (b.closed || !claimed && (r.state.Since == nil || !r.inGap(b.SettledAt))) {
			continue
		}
		p = r.payment(index, b.Rail, b.Reference, "break "+b.Break)
		if b.closed {
			p.explained = p.explained || b.Outcome == domain.LinePaid
			continue
		}
		p.merchant, p.breaks = cmp.Or(p.merchant, b.merchant), append(p.breaks, openBreak{b.merchant, b.Break, b.Outcome})
		// A callback may have another transaction ID than the statement's line.
		if b.Theirs.Minor > 0 && !slices.ContainsFunc(p.lines, func(l domain.StatementLine) bool { return l.Outcome == b.Outcome }) {
			p.add(domain.StatementLine{Reference: b.Reference, Money: b.Theirs, Outcome: b.Outcome, RailID: b.RailID, SettledAt: b.SettledAt})
		}
	}
	return err
}

// eachEvent visits the events of some types in all streams, whatever --merchant says.
func (r *recovery) eachEvent(ctx context.Context, fn func(merchant string, e domain.Event, of *types.Event), names ...string) error {
	for e, err := range r.s.Events(ctx, client.EventFilter{Types: names}) {
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(e.Stream)
		for _, decoded := range call.EventsOf([]types.Event{e}) {
			fn(merchant, decoded, &e)
		}
	}
	return nil
}
