package records

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

var (
	latest = projections.List[Record]{
		View: Name, Table: payouts, Fields: (*Record).fields,
		Sort: []string{"requested_at", "requested_position"}, Descending: true,
	}
	asLogged = projections.List[Record]{
		View: Name, Table: payouts, Fields: (*Record).fields, Sort: []string{"requested_position"},
	}
	brief = projections.List[Record]{
		View: Name, Table: payouts, Sort: []string{"requested_position"},
		Only: briefColumns.names(), Fields: briefColumns.fields,
	}
	steps = projections.List[Step]{
		View: Name, Table: history, Fields: (*Step).fields, Sort: []string{"requested_position", "position"},
	}
)

// Filter chooses records; an empty field chooses all.
type Filter struct {
	Merchant string    `json:"merchant,omitempty"`
	From     time.Time `json:"from,omitzero"` // application time
	To       time.Time `json:"to,omitzero"`   // not included
	// LocalFrom and LocalTo are the same on the clock of each record's merchant.
	LocalFrom projections.Local `json:"local_from,omitempty"`
	LocalTo   projections.Local `json:"local_to,omitempty"`

	Statuses     []string `json:"statuses,omitempty"`
	FailureCodes []string `json:"failure_codes,omitempty"`
	Reasons      []string `json:"reasons,omitempty"`
	Entries      []string `json:"entries,omitempty"`
	Rail         string   `json:"rail,omitempty"`
	Agent        string   `json:"agent,omitempty"`        // an agent's account
	RequestedBy  string   `json:"requested_by,omitempty"` // "role/account"
	Customer     string   `json:"customer,omitempty"`     // pseudonym
	Customers    []string `json:"customers,omitempty"`    // pseudonyms of one person
	Currency     string   `json:"currency,omitempty"`
	MinAmount    int64    `json:"min_amount,omitempty"` // minor units, both included
	MaxAmount    int64    `json:"max_amount,omitempty"`
	Disputed     bool     `json:"disputed,omitempty"` // somebody says that it was wrong, and nobody has settled it
	Payout       string   `json:"payout_no,omitempty"`
	Payouts      []string `json:"payout_nos,omitempty"` // any of these
	Order        string   `json:"order_no,omitempty"`
	External     string   `json:"external,omitempty"`
	// Search finds a payout no., an order no., an external number or a provider's reference,
	// and the payouts of SearchCustomers: the pseudonyms of the customer that it names, if any.
	Search          string   `json:"search,omitempty"`
	SearchCustomers []string `json:"-"`
	SearchPayees    []string `json:"-"` // likewise, of the account that it names
	// After keeps records that changed behind a position, for what comes on top
	// of an earlier look.
	After eventstore.Position `json:"after,omitempty"`
	// AsOf keeps records whose request the log had at a position: a list that is
	// paged through for long stays the same list. What they say is of now.
	AsOf eventstore.Position `json:"as_of_position,omitempty"`

	// Requester is RequestedBy for a person, who may be recorded under two names: "owner" matches
	// every owner, and "owner/ID" also matches the plain "owner" at the merchants in OwnerOf.
	Requester string   `json:"requester,omitempty"`
	OwnerOf   []string `json:"-"`

	CustomerLabel string     `json:"customer_label,omitempty"`
	NoCustomer    bool       `json:"no_customer,omitempty"`
	Only          *Selection `json:"only,omitempty"`

	// Unpaid keeps the payouts whose customer is still unpaid at Now, as domain.IsUnpaid says.
	Unpaid bool      `json:"unpaid,omitempty"`
	Now    time.Time `json:"-"`
	// NotOwed and Rests amend Unpaid with what only the ledger's state knows, by RequestedPosition: the first are left
	// out, and the second added. They may change from page to page.
	NotOwed []int64 `json:"-"`
	Rests   []int64 `json:"-"`

	DecidingRule string `json:"deciding_rule,omitempty"` // of a refused request

	Requesters []string `json:"requesters,omitempty"` // any of these, as RequestedBy

	ApprovedFrom time.Time `json:"approved_from,omitzero"` // keeps the payouts that were approved since

	// Parts are further order numbers that count as Order, by merchant; those of "" at every merchant.
	Parts map[string][]string `json:"-"`

	// Repeat are records that After keeps although they have no later event, by RequestedPosition.
	Repeat []int64 `json:"-"`
}

// labelColumn is person.Label in SQL.
const labelColumn = "substr(customer, 4, 4) || '-' || substr(customer, 8, 4)"

// Selection is a set of records that were chosen by something that their rows lack, such as an item.
type Selection struct {
	By        string  `json:"by"` // describes the choice, for an export's manifest
	Positions []int64 `json:"-"`  // see Record.RequestedPosition
}

// During sets what the filter says of the application time.
func (f *Filter) During(s projections.Span) {
	f.From, f.To, f.LocalFrom, f.LocalTo = s.From, s.To, s.LocalFrom, s.LocalTo
}

// where is the filter without what needs a lookup: see condition.
func (f Filter) where() projections.Where {
	var w projections.Where
	listing := f.Search == "" && len(f.Customers) == 0 && len(f.Payouts) == 0 && f.Order == "" && f.External == "" && f.Only == nil && !f.Unpaid
	if listing {
		w.Is("merchant", f.Merchant)
	} else {
		w.Besides("merchant", f.Merchant)
	}
	w.Within("requested_at", "utc_offset", projections.Span{From: f.From, To: f.To, LocalFrom: f.LocalFrom, LocalTo: f.LocalTo})
	if f.Disputed {
		w.And(disputed)
	}
	if !f.ApprovedFrom.IsZero() {
		w.And(approved)
	}
	if len(f.Statuses) == 1 { // each status has its own range of an index
		f.status(&w)
	}
	if listing && f.Payout == "" && f.Customer == "" {
		w.Sift()
	}
	if len(f.Statuses) > 1 && f.status(&w) {
		w.Among("SELECT requested_position FROM "+payouts.Name+w.String(), slices.Clone(w.Args)...)
	}
	w.In("failure_code", f.FailureCodes)
	w.In("reason", f.Reasons)
	w.In("entry", f.Entries)
	w.Is("rail", f.Rail)
	if f.Agent != "" {
		w.Is("requested_by", "agent/"+f.Agent)
	}
	w.Is("requested_by", f.RequestedBy)
	w.In("requested_by", f.Requesters)
	f.requester(&w)
	w.During("approved_at", f.ApprovedFrom, time.Time{})
	if f.DecidingRule != "" {
		w.And("status = 'REFUSED' AND "+notPaid+" AND deciding_rule = ?", f.DecidingRule)
	}
	if f.CustomerLabel != "" {
		w.And(labelColumn+" = ?", f.CustomerLabel)
	}
	if f.NoCustomer {
		w.And("customer = ''")
	}
	w.Is("customer", f.Customer)
	w.In("customer", f.Customers)
	w.Is("currency", f.Currency)
	w.Between("amount", f.MinAmount, f.MaxAmount)
	w.Is("payout_no", f.Payout)
	w.In("payout_no", f.Payouts)
	f.order(&w)
	if f.External != "" {
		w.And(numbered)
		w.Is("external", f.External)
	}
	if f.After > 0 {
		f.changed(&w)
	}
	if f.AsOf > 0 {
		w.And("requested_position <= ?", int64(f.AsOf))
	}
	return w
}

func (f Filter) changed(w *projections.Where) {
	keys := "SELECT requested_position FROM " + payouts.Name + " WHERE "
	term, among := "position > ?", keys+"position > ? ORDER BY position"
	if len(f.Repeat) > 0 {
		repeated := "requested_position IN (" + listOf(f.Repeat) + ")"
		term = "(" + term + " OR " + repeated + ")"
		among = keys + repeated + " UNION ALL SELECT requested_position FROM (" + among + ") AS changed"
	}
	w.And(term, int64(f.After))
	w.Among(among, int64(f.After))
}

// listOf writes keys into a query, because there may be more than it can have parameters.
func listOf(keys []int64) string {
	numbers := make([]string, len(keys))
	for i, key := range keys {
		numbers[i] = strconv.FormatInt(key, 10)
	}
	return strings.Join(numbers, ",")
}

func (f Filter) order(w *projections.Where) {
	if len(f.Parts) == 0 {
		w.Is("order_no", f.Order)
		return
	}
	all, fits, args := []string{f.Order}, "order_no = ?", []any{f.Order}
	for _, merchant := range slices.Sorted(maps.Keys(f.Parts)) {
		numbers := f.Parts[merchant]
		all = append(all, numbers...)
		fits += " OR order_no IN (?" + strings.Repeat(", ?", len(numbers)-1) + ")"
		for _, no := range numbers {
			args = append(args, no)
		}
		if merchant != "" {
			fits, args = fits+" AND merchant = ?", append(args, merchant)
		}
	}
	w.In("order_no", all) // for the index
	w.And("("+fits+")", args...)
}

func (f Filter) requester(w *projections.Where) {
	switch {
	case f.Requester == string(domain.RoleOwner):
		w.And("substr(requested_by, 1, 6) IN ('owner', 'owner/')")
	case len(f.OwnerOf) > 0:
		args := []any{f.Requester}
		for _, merchant := range f.OwnerOf {
			args = append(args, merchant)
		}
		w.In("requested_by", []string{f.Requester, string(domain.RoleOwner)})
		w.And("(requested_by = ? OR merchant IN (?"+strings.Repeat(", ?", len(f.OwnerOf)-1)+"))", args...)
	default:
		w.Is("requested_by", f.Requester)
	}
}

// status adds the statuses, and reports whether the partial indexes hold their rows.
func (f Filter) status(w *projections.Where) bool {
	w.In("status", f.Statuses)
	if f.Unpaid || slices.Contains(f.Statuses, string(domain.Paid)) { // unpaid payouts are found by their keys
		return false
	}
	w.And(notPaid)
	return true
}

// Find lists records by application time, the latest first.
func Find(ctx context.Context, db *projections.DB, f Filter, o projections.PageOptions) (projections.Page[Record], error) {
	w, err := f.condition(ctx, db)
	if err != nil {
		return projections.Page[Record]{}, err
	}
	return latest.Page(ctx, db, w, o)
}

// Each calls each for every record that f chooses, in the order in which they
// were requested in the log, all from one look at the view, and tells the
// position that it was taken at. Records are streamed.
func Each(ctx context.Context, db *projections.DB, f Filter, each func(Record) error) (eventstore.Position, error) {
	w, err := f.condition(ctx, db)
	if err != nil {
		return 0, err
	}
	return asLogged.Each(ctx, db, w, each)
}

// EachBrief is Each without what most lists leave out, such as the reasons of failures, the times
// of approval and return, and the open dispute. It reads twice as fast.
func EachBrief(ctx context.Context, db *projections.DB, f Filter, each func(Record) error) (eventstore.Position, error) {
	w, err := f.condition(ctx, db)
	if err != nil {
		return 0, err
	}
	return brief.Each(ctx, db, w, each)
}

// ZoneUnchanged returns the position up to which a merchant is known to have kept its first time
// zone, or 0.
func ZoneUnchanged(ctx context.Context, db *projections.DB, merchant string) (eventstore.Position, error) {
	return projections.ZoneUnchangedIn(ctx, db, Name, merchants, merchant)
}

// Story is a record with its history, the first event first.
type Story struct {
	Record
	Steps []Step
	AsOf  eventstore.Position // the story holds every event up to here
}

// ErrNotFound says that there is no such record.
var ErrNotFound = errors.New("no such payout")

// Show tells the whole story of a payout or refused request. With a merchant,
// another merchant's is not found.
func Show(ctx context.Context, db *projections.DB, merchant, payout string) (Story, error) {
	var s Story
	err := db.Read(ctx, Name, func(r *projections.Reader) error {
		if payout == "" {
			return ErrNotFound
		}
		var w projections.Where
		w.Is("payout_no", payout)
		w.Is("merchant", merchant)
		record, found, err := asLogged.One(r, w)
		if err != nil {
			return err
		}
		if !found {
			return ErrNotFound
		}
		var of projections.Where
		of.And("requested_position = ?", record.RequestedPosition)
		s.Record, s.AsOf = record, r.AsOf
		s.Steps, err = projections.Collect(steps.All(r, of))
		return err
	})
	if err != nil {
		return Story{}, fmt.Errorf("show payout %s: %w", payout, err)
	}
	return s, nil
}
