package domain

import (
	"cmp"
	"slices"
	"strings"
)

// Cause is why a provider did not make a transfer, as the rail's adapter or a statement's code
// states it. It is empty if the cause is unknown, and in events of earlier releases. Nothing derives it
// from an error code later.
type Cause string

// Causes of a refused or failed transfer.
const (
	CausePayee    Cause = "payee"    // the customer's account or its holder's name
	CauseAmount   Cause = "amount"   // too small or too large for one transfer
	CauseFunds    Cause = "funds"    // the paying account lacks the money
	CauseSettings Cause = "settings" // the contract, the credentials, the rail's settings or the paying account's standing
	CauseLimit    Cause = "limit"    // a daily or monthly limit of the paying account
	// CausePayeeLimit is a limit on what one payee receives in a day. The same account works tomorrow.
	CausePayeeLimit Cause = "payee_limit"
	// The provider did not object in these two cases.
	CauseUnconfirmed Cause = "unconfirmed" // the customer did not confirm in time
	CauseStopped     Cause = "stopped"     // somebody stopped the transfer on purpose
)

// Valid reports whether the cause is one of the constants, or empty.
func (c Cause) Valid() bool {
	switch c {
	case "", CausePayee, CausePayeeLimit, CauseAmount, CauseFunds, CauseSettings, CauseLimit, CauseUnconfirmed, CauseStopped:
		return true
	}
	return false
}

// OfPayer reports whether the cause lies with the paying account, so that only its operator can
// remove it and other payouts meet it too.
func (c Cause) OfPayer() bool { return c == CauseFunds || c == CauseSettings || c == CauseLimit }

// UsualCause is the cause of a code for which no provider publishes a list: that of a bank's own
// service, a statement or a person. It is "" for any but the usual codes.
func UsualCause(code string) Cause {
	code = strings.ToLower(code)
	switch strings.TrimPrefix(code, "payee_") {
	case "account_closed", "account_frozen", "account_not_exist", "invalid_account", "name_mismatch":
		return CausePayee
	case "insufficient_funds":
		return CauseFunds
	}
	if strings.Contains(code, "cancel") {
		return CauseStopped
	}
	return ""
}

// causeOf is the cause of a reported outcome. A rail knows its own codes; a person, who gives evidence, only has the code.
func causeOf(stated Cause, code, evidence string) Cause {
	if stated != "" || evidence == "" {
		return stated
	}
	return UsualCause(code)
}

func (c Cause) check() error {
	if !c.Valid() {
		return &Invalid{"cause", "is not a known cause"}
	}
	return nil
}

// maxRefusedAccounts limits Order.RefusedAccounts. An older account is merely tried once more.
const maxRefusedAccounts = 20

// Refused reports whether the account with this pseudonym is among RefusedAccounts. o may be nil.
func (o *Order) Refused(pseudonym string) bool {
	return o != nil && slices.Contains(o.RefusedAccounts, pseudonym)
}

// noteAccount records on the payout's order whether its account is refused. The pseudonym stands
// for the account, because PayeeAccount.ID stays the same when the holder's name is corrected.
func (m *Merchant) noteAccount(p *Payout, refused bool) {
	o, account := m.findOrder(p.Order), cmp.Or(p.Payee, p.Customer.Pseudonym)
	if o == nil || account == "" || o.Refused(account) == refused || refused && p.needsAccount() {
		return
	}
	accounts := slices.DeleteFunc(slices.Clone(o.RefusedAccounts), func(a string) bool { return a == account })
	if refused {
		accounts = append(accounts, account)
	}
	o.RefusedAccounts = nil // when empty, as a snapshot restores it
	if len(accounts) > 0 {
		o.RefusedAccounts = accounts[max(0, len(accounts)-maxRefusedAccounts):]
	}
}
