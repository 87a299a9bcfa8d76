package reconcile

import (
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/books/counterparty"
)

// What the rows without a payout number are sorted into, besides unbookedFee. Sorting books nothing: it
// decides which rows a person sees apart, and which step they are offered.
const (
	possibleReturn   itemKind = "possible_return"
	possiblePayout   itemKind = "possible_payout"
	possibleEntry    itemKind = "possible_entry"
	unbookedTopUp    itemKind = "unbooked_top_up"
	unnumberedPayout itemKind = "unnumbered_payout"
	unnumberedCredit itemKind = "unnumbered_credit"
	matchingEntry    itemKind = "matching_entry"
	payoutFee        itemKind = "payout_fee"
	otherBusiness    itemKind = "other_business"
)

// doubt is a reason why a person must look at a row before its step is taken.
type doubt int

const (
	rivalFits        doubt = iota // another row, entry or payout fits as well
	wordedOtherwise               // the row's words do not say what its step assumes
	lacksNumber                   // the payouts around it have their numbers
	noSinglePayout                // none fits, or several do
	notReturnable                 // the books cannot take the payout's return as it is
	mayBeLessCharges              // it may be what is left of a larger payout
	mayBeShopsFee                 // the wallet need not bear it
	otherParty                    // the counterparty differs from the payee
	assignedAlready
)

// doubtsAmong returns those that apply.
func doubtsAmong(applies map[doubt]bool) []doubt {
	maps.DeleteFunc(applies, func(_ doubt, yes bool) bool { return !yes })
	return slices.Sorted(maps.Keys(applies))
}

// verdict says what an open row is. Only judge makes one.
type verdict struct {
	class      itemKind
	suggestion *openItem // the entry to pair it with
	candidates []types.CandidatePayout
	doubts     []doubt
}

func (v verdict) sure() bool { return len(v.doubts) == 0 }

// judge decides whether a row concerns payouts, may do so, or is other business. The first case that applies wins.
func judge(f *facts) verdict {
	row := f.row
	switch {
	case row.awaits != "" && row.offered != nil: // it is booked, and only its payout's debit is still to be paired
		return verdict{class: unnumberedCredit, suggestion: row.offered, doubts: []doubt{assignedAlready}}
	case row.awaits != "":
		return verdict{class: possibleReturn, candidates: f.candidates, doubts: []doubt{assignedAlready}}
	case row.offered != nil && !f.offerRefuted:
		return judgeOffer(f)
	case f.fee && f.isPayoutFee():
		return verdict{class: payoutFee}
	case row.minor < 0 && len(f.candidates) > 0:
		return verdict{class: possiblePayout, candidates: f.candidates}
	case f.fee:
		return judgeFee(f)
	case row.bankSaysReturn(), f.sentBack && f.fits, f.offerRefuted:
		return judgeReturn(f)
	case row.named, f.awaited:
		return verdict{class: possibleEntry}
	case row.minor > 0 && bankwords.TopUp.In(row.text):
		return verdict{class: unbookedTopUp}
	case row.minor > 0 && f.likePayout:
		return judgeReturn(f)
	case f.likePayout:
		return verdict{class: possiblePayout}
	case f.mayIncludeFee:
		return verdict{class: possibleEntry}
	case len(f.confirmedLate) > 0:
		return verdict{class: possiblePayout, candidates: f.confirmedLate}
	}
	return verdict{class: otherBusiness}
}

func judgeOffer(f *facts) verdict {
	row := f.row
	if row.offered.ofPayout() && row.minor < 0 {
		return verdict{class: unnumberedPayout, suggestion: row.offered, doubts: doubtsOfDebit(f)}
	}
	v := verdict{class: matchingEntry, suggestion: row.offered, doubts: row.doubtsOfOffer()}
	if row.offered.ofPayout() {
		v.class = unnumberedCredit
	}
	identified := row.named || row.names(row.offered.party) || row.saysSentBack() || bankwords.TopUp.In(row.text)
	if f.ordinary && !identified { // the entry's money may never have arrived
		v.doubts = append(v.doubts, wordedOtherwise)
	}
	return v
}

// doubtsOfDebit trusts the payee's account, unless the row may be the refund of that customer's order.
func doubtsOfDebit(f *facts) []doubt {
	likeness := f.row.party.Compare(f.row.offered.party)
	if likeness == counterparty.Same && !bankwords.Refund.In(f.row.text) {
		return nil
	}
	return doubtsAmong(map[doubt]bool{lacksNumber: f.amongNumbered, wordedOtherwise: f.unlikePayouts, otherParty: likeness == counterparty.Mixed})
}

// doubtsOfOffer expects the row of a top-up or a return to say so. A buyer may have paid the amount of a
// top-up that never arrived, and the bank's own credit may still come and pass for another payout's.
func (it *openItem) doubtsOfOffer() []doubt {
	silentTopUp := it.offered.kind == outstandingTopUp && !it.named && !bankwords.TopUp.In(it.text)
	silentReturn := it.minor > 0 && it.offered.returned && !it.returned
	return doubtsAmong(map[doubt]bool{
		rivalFits:       it.rivalled || it.judgeAgain,
		wordedOtherwise: silentTopUp || silentReturn,
		otherParty:      it.party.Compare(it.offered.party) < counterparty.Unknown,
		assignedAlready: it.awaits != "",
	})
}

func judgeReturn(f *facts) verdict {
	text := f.row.text
	return verdict{class: possibleReturn, candidates: f.candidates, doubts: doubtsAmong(map[doubt]bool{
		noSinglePayout:   len(f.candidates) != 1 || bankwords.Summed.In(text),
		rivalFits:        f.offerRefuted || f.hasRival,
		wordedOtherwise:  !f.row.returned || bankwords.SaleRefund.In(text),
		otherParty:       f.ofOthers,
		notReturnable:    !f.returnable,
		mayBeLessCharges: f.largerFits || bankwords.Deduction.In(text),
	})}
}

func (f *facts) isPayoutFee() bool {
	row := f.row
	switch {
	case row.charge.quoted:
		return true
	case row.charge.payout == "", bankwords.OfAccount.In(row.text), bankwords.OfSales.In(row.text):
		return false
	}
	byRemark := bankwords.BankFee.In(row.text) && !f.ofOthers
	return row.fee || byRemark
}

// judgeFee judges a fee that is no payout's.
func judgeFee(f *facts) verdict {
	row, ofWallet := f.row, false
	switch {
	case bankwords.OfAccount.In(row.text):
		ofWallet = row.fee
	case bankwords.OfSales.In(row.text), f.usualOnSales:
		return verdict{class: otherBusiness}
	case row.charge.minor >= 0: // else it is the fee of another transfer
		ofWallet = row.fee && bankwords.OfTransfers.In(row.text) && !f.paysOthers
	}
	return verdict{class: unbookedFee, doubts: doubtsAmong(map[doubt]bool{mayBeShopsFee: !ofWallet})}
}
