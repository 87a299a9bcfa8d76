package privacy

import (
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestExportLeavesOutWhatBelongsToOthers(t *testing.T) {
	w := newWorld(t)
	bea := w.customer("bea")
	own, added := w.payee(bea, "bank:1111"), w.payee(bea, "bank:2222")
	friends := w.payee(bea, "bank:6222021234563333")
	w.order("m1", "O1", bea, own, day(0))
	w.closedPayout("m1", bea, paidTo(own, domain.PayeeAdded))
	toOwn := w.closedPayout("m1", bea, paidTo(own, domain.PayeeOfOrder))
	w.closedPayout("m1", bea, paidTo(added, domain.PayeeAdded))
	w.closedPayout("m2", bea, paidTo(w.payee(bea, "bank:4444"), domain.PayeeAdded))
	w.closedPayout("m1", bea, paidTo(friends, domain.PayeeAdded))
	terms := paidTo(friends, domain.PayeeReplaced)
	terms.BuyerNote, terms.InternalNote = "sorry", "asks often"
	no := w.closedPayout("m1", bea, terms)
	for _, c := range []domain.Command{
		domain.OpenDispute{Payout: no, Why: "suspicious"},
		domain.OpenDispute{Payout: no, Why: "nothing arrived", Side: domain.SideCustomer},
		domain.ReplyToDispute{Payout: no, Dispute: no + "-D1", Text: "ask the bank", Internal: true},
		domain.ReplyToDispute{Payout: no, Dispute: no + "-D1", Text: "we are checking"},
		domain.ResolveDispute{Payout: no, Dispute: no + "-D1", Outcome: "dismissed", Why: "internal", Reason: "cancelled"},
	} {
		w.give("m1", ledgertest.Platform, c)
	}
	w.attach("m1", toOwn, domain.AttachmentReceipt, "own receipt", true)
	w.attach("m1", no, domain.AttachmentReceipt, "friend's receipt", true)
	w.attach("m1", no, domain.AttachmentUpload, "photo", true)
	w.attach("m1", no, domain.AttachmentUpload, "staff note", false)

	export := func(kind, account string) (out *Export, namedByStaff map[string]bool, notes string) {
		out, err := w.Export(w.ctx, auditorOf("m1"), about(kind, account))
		w.check(err)
		namedByStaff = map[string]bool{}
		for _, a := range out.Accounts {
			namedByStaff[a.Value] = a.NamedByStaff
		}
		for _, p := range out.PayoutRows {
			notes += p.BuyerNote + p.InternalNote + p.RequestedBy
		}
		return out, namedByStaff, notes
	}
	out, accounts, notes := export("", "bea")
	w.expect("accounts", accounts, map[string]bool{"bea": false, "bank:1111": false, "bank:2222": true, "bank:****3333": true})
	w.expect("orders, payouts and notes", []any{len(out.OrderRows), len(out.PayoutRows), notes}, []any{1, 5, "sorry"})
	w.expect("cases", out.Cases, []types.PersonCase{{
		Dispute: no + "-D1", PayoutNo: no, Statements: []string{"nothing arrived", "we are checking"}, Outcome: "dismissed", Reason: "cancelled",
	}})
	var files []string
	for _, f := range out.Files {
		files = append(files, string(f.Content))
	}
	slices.Sort(files)
	w.expect("files", files, []string{"", "", "own receipt", "photo"})
	recorded, err := w.o.EventAt(w.ctx, "m1", w.State("m1").Rev)
	w.check(err)
	w.expect("disclosure", recorded, domain.PersonalDataExported{What: "person", Format: "json", Rows: 6, Pseudonym: bea, Why: "requested"})

	// The holder of an account need not be the customer.
	for _, account := range []string{"bank:1111", "bank:6222021234563333"} {
		out, accounts, notes = export("payee", account)
		w.expect("accounts", accounts, map[string]bool{account: false})
		w.expect("payouts", len(out.PayoutRows), 2)
		w.expect("orders, cases and files", len(out.OrderRows)+len(out.Cases)+len(out.Files), 0)
		w.expect("customer and notes", out.PayoutRows[0].Customer+notes, "")
	}
	_, err = w.Export(w.ctx, auditorOf("m1"), about("", "unknown"))
	w.expect("unknown person", errors.Is(err, errNoPerson), true)
}
