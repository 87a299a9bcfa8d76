package domain

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
)

// AppendFingerprint appends what makes a command the same one when its key comes
// again: name and content, without
//
//   - the SMS code, which must leave no trace;
//   - salted commitments, which differ from vault to vault, and other pseudonyms of the
//     same person;
//   - the description of the account that is paid, which the edge looks up;
//   - order facts and what a statement is searched for, which come from another
//     source and may change between tries;
//   - the head of the log, which is another one by the next try.
//
// The ledger hashes it with a key of its own. The bytes are a pure function of
// the command and must not change between releases: a key is remembered for ever.
//
// Where the command has things that were looked up for the caller, AppendSaid is the
// one to call.
func AppendFingerprint(dst []byte, c Command) ([]byte, error) {
	dst = appendField(dst, CommandName(c))
	if r, ok := c.(RequestPayout); ok {
		return r.appendFingerprint(dst), nil
	}
	if s, ok := PersonOf(c); ok {
		c = withPerson(c, Subject{Pseudonym: s.Pseudonym})
	}
	if u, ok := c.(unstable); ok {
		c = u.stable()
	}
	return appendContent(dst, c)
}

// AppendSaid is AppendFingerprint for a command whose maker has looked things up: the
// customer of an order, the pseudonym of a phone, the rest of a profile. They may be
// others by the next try, so said stands for them: what the caller wrote of them, "" for
// nothing. That is
//
//   - the customer of RequestPayout, and the account that they are paid to;
//   - the phone of RegisterMerchant, ChangeOwner, AddAgent and ChangePhone;
//   - all of the profile in UpdateMerchantProfile, all limits in SetQuota;
//   - the dispute of ReplyToDispute and ResolveDispute.
func AppendSaid(dst []byte, c Command, said string) ([]byte, error) {
	var err error
	name := CommandName(c)              // before withPerson, which would turn a pointer into a value
	if r, ok := c.(RequestPayout); ok { // on the way of every payout: nothing is allocated
		r.Customer, r.Payee = nil, ""
		dst = r.appendFingerprint(appendField(dst, name))
	} else if dst, err = AppendFingerprint(dst, withPerson(c, Subject{})); err != nil {
		return dst, err
	}
	return appendField(dst, said), nil
}

// withPerson is a command with s in place of what was looked up.
func withPerson(c Command, s Subject) Command {
	if l, ok := c.(withLookups); ok {
		return l.withLookup(s)
	}
	return c
}

// PersonOf is whom a command, or the answer to one, names by a pseudonym: the customer of
// a payout, or whose phone it is. The zero Subject is nobody.
func PersonOf(of any) (s Subject, ok bool) {
	if p, ok := of.(personal); ok {
		return p.person(), true
	}
	return Subject{}, false
}

func (t *PayoutTerms) customerOrZero() Subject {
	if t.Customer == nil {
		return Subject{}
	}
	return *t.Customer
}

// AsAnswered is c as it was when it led to events: with the person whom they name. It is
// for keys that were answered when a fingerprint covered what had been looked up.
func AsAnswered(c Command, events []Event) (Command, bool) {
	for _, e := range events { // PolicyAdopted may come first
		if then, ok := PersonOf(e); ok {
			return withPerson(c, then), true
		}
	}
	return c, false
}

// appendFingerprint has the order's number as the caller gave it: it may lead to another order by
// the next try.
func (c *RequestPayout) appendFingerprint(dst []byte) []byte {
	if c.AskedOrderNo == "" {
		return c.PayoutTerms.appendFingerprint(dst)
	}
	asked := c.PayoutTerms
	asked.OrderNo = c.AskedOrderNo
	return asked.appendFingerprint(dst)
}

// appendFingerprint is by hand because it is on the way of every payout. Each
// field has its length before it, so no two requests have the same bytes.
func (t *PayoutTerms) appendFingerprint(dst []byte) []byte {
	dst = binary.BigEndian.AppendUint64(dst, uint64(t.Money.Minor))
	dst = appendField(dst, string(t.Money.Currency))
	dst = appendField(dst, t.Reason)
	dst = appendField(dst, t.Entry)
	dst = appendField(dst, t.orderNo())
	dst = appendField(dst, t.customerOrZero().Pseudonym)
	dst = appendField(dst, t.Earlier)
	dst = appendField(dst, t.BuyerNote)
	dst = appendField(dst, t.RailNote)
	dst = appendField(dst, t.InternalNote)
	dst = appendField(dst, t.External)
	if t.Payee != "" { // who names none asks for the same as before there were any
		dst = appendField(dst, t.Payee)
	}
	if t.Replaces == "" && t.NewAccount == "" && len(Each(t.AdditionalTo)) == 0 && t.Article == 0 && t.Because == "" { // as before these fields existed
		return dst
	}
	dst = appendField(dst, "") // no payee is empty, so what follows is not taken for one
	dst = appendField(dst, t.Replaces)
	dst = appendField(dst, string(t.NewAccount))
	dst = binary.AppendUvarint(dst, uint64(len(Each(t.AdditionalTo))))
	for _, no := range Each(t.AdditionalTo) {
		dst = appendField(dst, no)
	}
	if t.Article != 0 || t.Because != "" {
		dst = binary.AppendVarint(dst, int64(t.Article))
	}
	if t.Because != "" {
		dst = appendField(dst, string(t.Because))
	}
	return dst
}

func appendField(dst []byte, s string) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(s))), s...)
}

func appendContent(dst []byte, c Command) ([]byte, error) {
	content, err := json.Marshal(c)
	if err != nil {
		return nil, fmt.Errorf("fingerprint %s: %w", CommandName(c), err)
	}
	return append(dst, content...), nil
}
