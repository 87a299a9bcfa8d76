package privacy

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// maxPersonFileBytes bounds the attachments in one export, which is held in memory.
const maxPersonFileBytes = 32 << 20

// Export is all that is stored about a person.
type Export struct {
	types.PersonExport // without its orders and payouts, which the caller formats as in its lists
	OrderRows          []orders.Found
	PayoutRows         []records.Record
}

// Export gathers a person's data, and records the disclosure.
func (s *Service) Export(ctx context.Context, c Caller, q types.PersonRequest) (*Export, error) {
	h, _, err := s.lookUpPerson(ctx, c, q.PersonQuery)
	if err != nil {
		return nil, err
	}
	if len(h.pseudonyms) == 0 {
		return nil, errNoPerson
	}
	out := &Export{PersonExport: types.PersonExport{
		ExportedAt: s.o.Clock.Now().UTC(), Pseudonyms: h.pseudonyms, Cases: []types.PersonCase{}, Files: []types.PersonFile{},
	}}
	if out.Accounts, err = s.personAccounts(ctx, c, h); err != nil {
		return nil, err
	}
	for _, r := range h.records {
		if err := s.addPersonRecord(ctx, out, r, h.kind); err != nil {
			return nil, err
		}
	}
	_, err = workflow.Do(ctx, s.o.Ledger, c.request(c.Merchant, domain.RecordExport{
		What: "person", Format: "json", Rows: int64(len(h.records)), Pseudonym: h.pseudonyms[0], Why: q.Why, AllMerchants: c.Merchant == "",
	}))
	return out, err
}

func (s *Service) personAccounts(ctx context.Context, c Caller, h *holdings) (all []types.PersonAccount, err error) {
	var payees []string
	if h.kind == vault.Customer {
		if payees, err = s.payeesIn(ctx, h); err != nil {
			return nil, err
		}
	}
	for _, pseudonym := range append(payees, h.pseudonyms...) {
		value, err := s.Value(ctx, c.Merchant, pseudonym)
		if err != nil {
			return nil, err
		}
		if value == "" {
			continue
		}
		origin := h.staffOrigin(pseudonym)
		if origin == domain.PayeeReplaced {
			value = vault.Mask(vault.Payee, value)
		}
		all = append(all, types.PersonAccount{Kind: string(KindOf(pseudonym)), Pseudonym: pseudonym, Value: value, NamedByStaff: origin != ""})
	}
	return all, nil
}

// staffOrigin is how staff named an account for a customer; "" if they did not, or if the customer
// has claimed with it or been paid to it as the order's.
func (h *holdings) staffOrigin(payee string) (origin domain.PayeeOrigin) {
	for _, r := range h.records {
		if h.kind != vault.Customer || r.payout == nil || r.payout.Payee != payee {
			continue
		}
		switch o := domain.PayeeOrigin(r.payout.PayeeOrigin); {
		case o == domain.PayeeOfOrder || o == domain.PayeeClaimed:
			return ""
		case o.NotOnOrder() && origin != domain.PayeeReplaced:
			origin = o
		}
	}
	return origin
}

// addPersonRecord gives the holder of a payee account, who need not be the customer, only the payments.
func (s *Service) addPersonRecord(ctx context.Context, out *Export, r holding, kind vault.Kind) error {
	if r.order != nil && kind == vault.Customer {
		out.OrderRows = append(out.OrderRows, *r.order)
	}
	if r.payout == nil {
		return nil
	}
	payout := *r.payout
	payout.InternalNote, payout.RequestedBy = "", ""
	if kind != vault.Customer {
		payout.Customer, payout.BuyerNote = "", ""
	}
	if out.PayoutRows = append(out.PayoutRows, payout); kind != vault.Customer {
		return nil
	}
	err := s.eachEventOf(ctx, r.payout, func(rec *eventstore.Recorded) error {
		event, err := domain.Decode(rec.Type, rec.Version, redact.Fields(rec.Data))
		addCaseEvent(out, event)
		return err
	})
	if err != nil {
		return err
	}
	h, err := attachment.ReadHistory(ctx, s.o.Views, s.o.Store, r.payout.Merchant, r.payout.Payout)
	if err != nil {
		return err
	}
	for _, f := range h.Distinct() {
		if err := s.addPersonFile(ctx, out, r.payout, f.FileAttached); err != nil {
			return err
		}
	}
	return nil
}

// addCaseEvent adds what the customer may read of a case.
func addCaseEvent(out *Export, event domain.Event) {
	say := func(text string, public bool) {
		if c := &out.Cases[len(out.Cases)-1]; public && text != "" {
			c.Statements = append(c.Statements, text)
		}
	}
	switch e := event.(type) {
	case domain.DisputeOpened:
		out.Cases = append(out.Cases, types.PersonCase{Dispute: e.Dispute, PayoutNo: e.Payout, Statements: []string{}})
		say(e.Why, e.Side == domain.SideCustomer)
	case domain.DisputeJoined:
		say(e.Why, e.Side == domain.SideCustomer)
	case domain.DisputeReplied:
		say(e.Text, !e.Internal)
	case domain.DisputeResolved:
		c := &out.Cases[len(out.Cases)-1]
		c.Outcome, c.Reason = e.Outcome, e.Reason
	}
}

func (s *Service) addPersonFile(ctx context.Context, out *Export, r *records.Record, e domain.FileAttached) error {
	file, size := types.PersonFile{PayoutNo: r.Payout, SHA256: e.SHA256, MediaType: e.MediaType}, int(e.Bytes)
	for _, f := range out.Files {
		size += len(f.Content)
	}
	ofAnother := attachment.ShowsPayee(e) && r.PayeeOrigin == string(domain.PayeeReplaced)
	if e.CustomerVisible && !ofAnother && size <= maxPersonFileBytes && s.o.Attachments != nil {
		stored, err := s.o.Attachments.Get(ctx, r.Merchant, r.Payout, e.SHA256)
		if err != nil && !errors.Is(err, attachment.ErrErased) && !errors.Is(err, attachment.ErrNotFound) {
			return err
		}
		file.Content = stored.Content
	}
	out.Files = append(out.Files, file)
	return nil
}

func (s *Service) attachmentCount(ctx context.Context, r *records.Record) (int, error) {
	h, err := attachment.ReadHistory(ctx, s.o.Views, s.o.Store, r.Merchant, r.Payout)
	if err != nil {
		return 0, err
	}
	return len(h.Distinct()), nil
}
