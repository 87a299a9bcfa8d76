package todo

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// Kind is a value of types.Task.Kind.
type Kind = string

// The kinds of task. Those of an unpaid payout are mostly its status in lower case.
const (
	Approval    Kind = "approval"
	Code        Kind = "code"
	HeldBack    Kind = "held_back"
	Replacement Kind = "replacement"
	Claim       Kind = "claim"
	Customer    Kind = "customer"
	Refused     Kind = "refused"
	Unknown     Kind = "unknown"
	Pending     Kind = "pending"
	Failed      Kind = "failed"
	Returned    Kind = "returned"
	Expired     Kind = "expired"
	Rejected    Kind = "rejected"
	Cancelled   Kind = "cancelled"
	Misdirected Kind = "misdirected"
	Dispute     Kind = "dispute"
	Review      Kind = "review"
	Approved    Kind = "approved"
	Dismissed   Kind = "dismissed"
	Upheld      Kind = "upheld"
	Refund      Kind = "refund"
	Break       Kind = "break"
	Finding     Kind = "finding"
	Arrears     Kind = "arrears"
	Owed        Kind = "owed"
	LowBalance  Kind = "low_balance"
	Agreement   Kind = "agreement"
	Phone       Kind = "phone"
	BankReturn  Kind = "bank_return"
	EmptyWallet Kind = "empty_wallet"
)

// details are what a task needs besides what its source gives it. Every task about a payout gets its status.
type details uint8

const (
	none     details = 0
	purpose  details = 1 << iota // the payout's reason, item, note and customer
	account                      // its account, and whether that recurs
	order                        // the order's figures as they are now
	decision                     // its attachments and batch, and whether an approval would be refused
	amount                       // the payout's, unless the task has one
	again                        // whether it can be paid again

	ofUnpaid = purpose | again // also for an open payout whose customer is unpaid
)

// source finds tasks in the merchant's state, in the views, or in both.
type source struct {
	seenBy  func(*tasks) bool
	inState func(*tasks, *domain.Merchant)
	inViews func(*Lister, context.Context, *tasks) error
	kinds   map[Kind]details
}

// sources declare every kind of task. They run in this order, and a later one skips what is listed already.
var sources = []source{
	{seenBy: everybody, inState: (*tasks).ofOpenPayouts, inViews: (*Lister).dropNeedlessConfirmations, kinds: map[Kind]details{
		Approval: purpose | account | order | decision,
		Claim:    purpose | order, // a colleague may have paid the customer in another way
		Code:     none, HeldBack: none, Customer: none, Refused: none, Unknown: none, Pending: none,
		Replacement: purpose,
	}},
	{seenBy: everybody, inViews: (*Lister).tasksOfUnpaid, kinds: map[Kind]details{
		Failed: ofUnpaid, Returned: ofUnpaid, Expired: ofUnpaid, Rejected: ofUnpaid, Cancelled: ofUnpaid, Misdirected: ofUnpaid,
		Dispute: purpose,
	}},
	{seenBy: allowedTo("list-disputes"), inViews: (*Lister).tasksOfDisputes, kinds: map[Kind]details{Dispute: purpose}},
	{seenBy: allowedTo("list-disputes"), inViews: (*Lister).tasksOfUnsettled, kinds: map[Kind]details{Dispute: none}},
	{seenBy: allowedTo("review-payouts"), inState: (*tasks).noteUnreviewed, inViews: (*Lister).tasksOfReviews, kinds: map[Kind]details{Review: purpose | account}},
	{seenBy: allowedTo("request-payout"), inViews: (*Lister).tasksOfDecisions, kinds: map[Kind]details{Rejected: ofUnpaid, Cancelled: ofUnpaid}},
	{seenBy: (*tasks).isAgent, inViews: (*Lister).tasksOfApproved, kinds: map[Kind]details{Approved: purpose}},
	{seenBy: (*tasks).isAgent, inViews: (*Lister).tasksOfRulings, kinds: map[Kind]details{Dismissed: purpose, Upheld: purpose}},
	{seenBy: allButAgents, inState: (*tasks).ofBooks, kinds: map[Kind]details{Break: amount, Finding: none, Arrears: none, Owed: none}},
	{seenBy: allButAgents, inViews: (*Lister).taskOfBalance, kinds: map[Kind]details{LowBalance: none}},
	{seenBy: allButAgents, inViews: (*Lister).tasksOfImport, kinds: map[Kind]details{Agreement: none, Phone: none}},
	{seenBy: everybody, inViews: (*Lister).tasksOfRefunds, kinds: map[Kind]details{Refund: none}},
	{seenBy: allButAgents, inViews: (*Lister).taskOfBankReturn, kinds: map[Kind]details{BankReturn: none}},
	{seenBy: (*tasks).wantsRefusals, inViews: (*Lister).tasksOfEmptyWallet, kinds: map[Kind]details{EmptyWallet: purpose}},
}

func everybody(*tasks) bool { return true }

func allButAgents(t *tasks) bool { return !t.isAgent() }

func allowedTo(operation string) func(*tasks) bool {
	return func(t *tasks) bool { return t.May(operation) }
}

// Kinds returns every kind of task, sorted.
func Kinds() (all []Kind) {
	for _, from := range sources {
		all = slices.AppendSeq(all, maps.Keys(from.kinds))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func needsOf(t *types.Task) (needs details) {
	for _, from := range sources {
		needs |= from.kinds[t.Kind]
	}
	if t.Unpaid && !IsRest(t) {
		needs |= ofUnpaid
	}
	return needs
}

func (c *Caller) wantsDetails(t *types.Task) bool {
	isNamed := t.PayoutNo == c.DetailsOf || t.OtherPayout == c.DetailsOf
	return !c.Brief || c.DetailsOf != "" && isNamed
}
