package privacy

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// An erasure is recorded in the merchant's stream first, where the ledger refuses it if a case or a
// payout is open. Then it is carried out, which can be repeated: the vault hides the person from that
// merchant, files are deleted, and values that no merchant holds any more are overwritten.

// erasure is the erasure of a person at one merchant.
type erasure struct {
	merchant   string
	pseudonyms []string
	at         time.Time
}

func erasureOf(merchant string, e domain.Event, at time.Time) (erasure, bool) {
	erased, ok := e.(domain.PersonalDataErased)
	return erasure{merchant, append([]string{erased.Pseudonym}, domain.Each(erased.Others)...), at}, ok
}

// erase records and carries out the erasure of h, at the caller's merchant or at all that hold it.
// command is the request, for recognizing a retry. There are no receipts if nothing is stored.
func (s *Service) erase(ctx context.Context, c Caller, command domain.ErasePersonalData, h *holdings) ([]ledger.Receipt, error) {
	s.unfinished.RLock()
	defer s.unfinished.RUnlock()
	release, err := s.lockAcrossNodes(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	receipts, err := s.recallErasures(ctx, c, command)
	if err != nil {
		return nil, err
	}
	if len(receipts) > 0 { // a retry must not erase someone who has returned since
		h = h.only(erasedBy(receipts))
	} else if err := s.checkNotOwed(ctx, c, h); err != nil {
		return nil, err
	}
	merchants, unregistered, err := s.erasingMerchants(ctx, c, h)
	c.Key = workflow.KeyOrNew(c.Key)
	for i := 0; err == nil && i < len(merchants); i++ {
		merchant := merchants[i]
		if slices.ContainsFunc(receipts, func(r ledger.Receipt) bool { return r.Merchant == merchant }) {
			continue
		}
		var receipt ledger.Receipt
		if receipt, err = workflow.Do(ctx, s.o.Ledger, c.request(merchant, h.erasure(merchant, command))); err == nil {
			receipts = append(receipts, receipt)
		}
	}
	var all []erasure
	if err == nil && len(receipts) > 0 {
		for _, merchant := range unregistered {
			all = append(all, erasure{merchant, h.at(merchant).pseudonyms, receipts[0].RecordedAt})
		}
	}
	// What is recorded is carried out, even if a later merchant refused or the caller has left.
	finishing, cancel := context.WithTimeout(context.WithoutCancel(ctx), erasureTimeout)
	defer cancel()
	if err := s.carryOut(finishing, append(all, erasuresIn(receipts)...)); err != nil {
		return nil, err
	}
	return receipts, err
}

// erasureTimeout bounds the work after an erasure is recorded. The next start resumes it. It ends
// before an export on another node gives up waiting for it.
const erasureTimeout = pgsql.HoldWait - time.Minute

// recallErasures returns the stored answers to a key, or its stored refusal as the error.
func (s *Service) recallErasures(ctx context.Context, c Caller, command domain.Command) (all []ledger.Receipt, err error) {
	recall := func(merchant string) error {
		r := c.request(merchant, command)
		receipt, err := s.o.Ledger.Recall(ctx, r)
		if receipt.Repeated {
			all = append(all, receipt)
		}
		return cmp.Or(workflow.Refusal(r, receipt), err)
	}
	switch {
	case c.Key == "":
	case c.Merchant != "":
		err = recall(c.Merchant)
	default:
		err = s.o.EachMerchant(ctx, recall)
	}
	return all, err
}

// erasingMerchants lists where an erasure is recorded. A merchant that would refuse it comes
// first, so that nothing is erased then. Unregistered merchants have orders, but no stream to
// record it in.
func (s *Service) erasingMerchants(ctx context.Context, c Caller, h *holdings) (merchants, unregistered []string, err error) {
	if len(h.pseudonyms) == 0 {
		return nil, nil, nil
	}
	if c.Merchant != "" {
		return []string{c.Merchant}, nil, nil
	}
	holds, err := s.erasureHolds(ctx, h)
	if err != nil {
		return nil, nil, err
	}
	all := map[string]bool{}
	for _, r := range h.records {
		all[r.merchant] = true
	}
	if all[""] {
		holders, err := s.holders(ctx, "", h.pseudonyms[0])
		if err != nil {
			return nil, nil, err
		}
		for _, merchant := range holders {
			all[merchant] = true
		}
		delete(all, "")
	}
	for _, merchant := range slices.Sorted(maps.Keys(all)) {
		switch known, err := workflow.Registered(ctx, s.o.Ledger, merchant); {
		case err != nil:
			return nil, nil, err
		case !known:
			unregistered = append(unregistered, merchant)
		default:
			merchants = append(merchants, merchant)
		}
	}
	if len(holds) > 0 {
		merchants = slices.Insert(merchants, 0, holds[0].Merchant)
	}
	if len(merchants) == 0 {
		merchants, err = s.recordingMerchant(ctx, h.pseudonyms[0], len(unregistered) > 0)
	}
	return merchants, unregistered, err
}

// recordingMerchant picks one merchant to record the erasure of a value that no registered merchant
// has a record of. If all have erased the value already, there is none unless one is required.
func (s *Service) recordingMerchant(ctx context.Context, pseudonym string, required bool) ([]string, error) {
	merchants, err := s.holders(ctx, "", pseudonym)
	if err == nil && len(merchants) == 0 && required {
		err = s.o.EachMerchant(ctx, func(merchant string) error { merchants = append(merchants, merchant); return nil })
		if err == nil && len(merchants) == 0 {
			err = &workflow.NotFound{Message: "no merchant is registered, so the erasure cannot be recorded; register one and erase again"}
		}
	}
	return merchants[:min(1, len(merchants))], err
}

// erasure completes a command for one merchant. It names only pseudonyms that the merchant knows.
func (h *holdings) erasure(merchant string, command domain.ErasePersonalData) domain.ErasePersonalData {
	if own := h.at(merchant); len(own.records) > 0 {
		h = own
	}
	if command.Pseudonym == "" {
		command.Pseudonym = h.pseudonyms[0]
	}
	command.Others = domain.Several(slices.DeleteFunc(slices.Clone(h.pseudonyms), func(p string) bool { return p == command.Pseudonym }))
	command.Payouts = domain.Several(h.at(merchant).payouts())
	return command
}

func erasuresIn(receipts []ledger.Receipt) (all []erasure) {
	for _, r := range receipts {
		for _, event := range r.Events {
			if e, ok := erasureOf(r.Merchant, event, r.RecordedAt); ok {
				all = append(all, e)
			}
		}
	}
	return all
}

func erasedBy(receipts []ledger.Receipt) []string { return pseudonymsIn(erasuresIn(receipts)) }

func pseudonymsIn(all []erasure) (pseudonyms []string) {
	for _, e := range all {
		pseudonyms = append(pseudonyms, e.pseudonyms...)
	}
	slices.Sort(pseudonyms)
	return slices.Compact(pseudonyms)
}

// carryOut applies the erasures of one person.
func (s *Service) carryOut(ctx context.Context, all []erasure) error {
	if len(all) == 0 {
		return nil
	}
	s.erasing.Lock()
	defer s.erasing.Unlock()
	last := all[len(all)-1]
	if err := s.saveLastErasure(last, false); err != nil {
		return err
	}
	for _, e := range all {
		if err := s.o.Vault.At(e.merchant).Erase(ctx, e.at, e.pseudonyms...); err != nil {
			return err
		}
	}
	h, err := s.holdingsOf(ctx, pseudonymsIn(all))
	if err != nil {
		return err
	}
	for _, e := range all {
		if err := s.eraseFiles(ctx, e.merchant, h.only(e.pseudonyms).at(e.merchant).payouts()); err != nil {
			return err
		}
	}
	for _, pseudonym := range h.pseudonyms {
		if err := s.purge(ctx, h, pseudonym, last.at); err != nil {
			return err
		}
	}
	if err := s.eraseItems(ctx, h); err != nil {
		return err
	}
	return s.saveLastErasure(last, true)
}

// eraseFiles deletes the attachments of payouts. The originals of statements are accounting records
// and stay, so those that an earlier release stored unencrypted are encrypted now.
func (s *Service) eraseFiles(ctx context.Context, merchant string, payouts []string) error {
	if _, err := s.o.Attachments.Erase(ctx, merchant, payouts...); err != nil || s.statementsEncrypted {
		return err
	}
	err := s.o.Statements.EncryptAll(ctx)
	s.statementsEncrypted = err == nil
	return err
}

// purge overwrites a value that no merchant holds any more. Otherwise it overwrites the accounts
// that only the erasing merchants had.
func (s *Service) purge(ctx context.Context, h *holdings, pseudonym string, at time.Time) error {
	aliases, err := s.o.Vault.Aliases(ctx, pseudonym)
	if errors.Is(err, vault.ErrErased) {
		return s.o.Vault.Erase(ctx, pseudonym) // the write-ahead log may not have been emptied
	}
	if IsGone(err) {
		return nil
	}
	if h = h.only(aliases); err == nil && len(aliases) > 1 {
		h, err = s.holdingsOf(ctx, aliases)
	}
	if err == nil {
		h, err = s.unerased(ctx, h)
	}
	if err != nil {
		return err
	}
	if len(h.records) == 0 {
		// The tombstone keeps a file that is imported for all merchants from bringing it back.
		if err := s.o.Vault.At("").Erase(ctx, at, aliases...); err != nil {
			return err
		}
		return s.o.Vault.Erase(ctx, pseudonym)
	}
	if h.kind != vault.Customer {
		return nil
	}
	return s.purgePayees(ctx, h)
}

// purgePayees overwrites those accounts of a customer that the remaining records do not name.
func (s *Service) purgePayees(ctx context.Context, remaining *holdings) error {
	held, err := s.payeesIn(ctx, remaining)
	if err != nil {
		return err
	}
	for _, customer := range remaining.pseudonyms {
		payees, err := s.o.Vault.Payees(ctx, customer, func(string) bool { return true })
		for i := 0; err == nil && i < len(payees); i++ {
			if !slices.Contains(held, payees[i]) {
				err = s.o.Vault.Erase(ctx, payees[i])
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) payeesIn(ctx context.Context, h *holdings) (all []string, err error) {
	for _, r := range h.records {
		payees, err := s.payeesOf(ctx, r)
		if err != nil {
			return nil, err
		}
		all = append(all, payees...)
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}
