package railtest

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/internal/network/failedcall/failedcalltest"
)

func (s *suite) failedCall(t *testing.T) {
	if s.Refusing == nil {
		t.Skip("this rail writes no records of failed calls")
	}
	p := s.payment()
	for _, account := range s.Accounts {
		if account.Name != "" {
			p.Account = account
		}
	}

	planted := slices.Concat(s.Secrets, []string{p.Account.ID, p.Account.Name})
	r := s.Refusing(t, failedcalltest.RequestID, failedcalltest.Message(planted))
	failedcalltest.Check(t, r.Name(), planted, func(ctx context.Context) error {
		_, err := r.Pay(ctx, p)
		return err
	})

	planted = slices.Concat(s.Secrets, []string{"bea@example.com", "6222021234567890128"}) // a query is given no payee
	r = s.Refusing(t, failedcalltest.RequestID, failedcalltest.Message(planted))
	failedcalltest.Check(t, r.Name(), planted, func(ctx context.Context) error {
		_, err := r.Query(ctx, p.Reference)
		return err
	})

	r = s.New(t)
	failedcalltest.CheckNone(t, func(ctx context.Context) error {
		_, queryErr := r.Query(ctx, p.Reference)
		_, payErr := r.Pay(ctx, p)
		return errors.Join(queryErr, payErr)
	})
}
