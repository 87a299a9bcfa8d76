package totp

import (
	"context"
	"errors"
	"slices"
)

// ErrLost says that an account has a second factor of which the store knows nothing: its
// file is missing, was emptied, or is an old copy. To take that for an account without
// one would switch the factor off.
var ErrLost = errors.New("a second factor is enrolled, but its secret is lost")

// Witness remembers, apart from a store, who has a second factor: never more accounts
// than the store, unless the store has lost some. Its methods may be called concurrently.
type Witness interface {
	// Enrolled are the accounts that have a second factor.
	Enrolled() ([]Account, error)
	// Note says whether an account has one, durably.
	Note(ctx context.Context, a Account, has bool) error
}

// Watched is a Store that a Witness watches: what is about an account whose record was
// lost is ErrLost.
type Watched struct {
	Store
	witness Witness
}

// Watch begins to watch a store, and tells the witness of accounts that it has not heard
// of: those of a store that nobody watched, and of one whose process died in between.
func Watch(ctx context.Context, s Store, w Witness) (*Watched, error) {
	known, err := w.Enrolled()
	if err != nil {
		return nil, err
	}
	all, err := s.List(ctx)
	if err != nil {
		return nil, err
	}
	for _, e := range all {
		if e.Secret != nil && !slices.Contains(known, e.Account) {
			if err := w.Note(ctx, e.Account, true); err != nil {
				return nil, err
			}
		}
	}
	return &Watched{s, w}, nil
}

func (s *Watched) seen(a Account) (bool, error) {
	all, err := s.witness.Enrolled()
	return slices.Contains(all, a), err
}

// Change implements Store. The witness learns of a second factor behind the store, and
// of its end before: a crash in between leaves it with too few, which Watch mends.
func (s *Watched) Change(ctx context.Context, a Account, change func(*Record) error) error {
	var had, has bool
	err := s.Store.Change(ctx, a, func(r *Record) error {
		if had = r.Secret != nil; !had {
			if lost, err := s.seen(a); err != nil || lost {
				return errors.Join(err, lostIf(lost))
			}
		}
		if err := change(r); err != nil {
			return err
		}
		if has = r.Secret != nil; had && !has {
			return s.witness.Note(ctx, a, false)
		}
		return nil
	})
	if err == nil && has && !had {
		err = s.witness.Note(ctx, a, true)
	}
	return err
}

func lostIf(lost bool) error {
	if lost {
		return ErrLost
	}
	return nil
}

// Get implements Store. It takes no lock, so a record that is missing is looked for
// twice: somebody may just have enrolled, or had the second factor removed.
func (s *Watched) Get(ctx context.Context, a Account) (r Record, err error) {
	for range 2 {
		if r, err = s.Store.Get(ctx, a); err != nil || r.Secret != nil {
			return r, err
		}
		if lost, err := s.seen(a); err != nil || !lost {
			return r, err
		}
	}
	return r, ErrLost
}

// Lost are the accounts whose second factors the store has lost.
func (s *Watched) Lost(ctx context.Context) (lost []Account, err error) {
	all, err := s.witness.Enrolled()
	for _, a := range all {
		switch _, err := s.Get(ctx, a); {
		case errors.Is(err, ErrLost):
			lost = append(lost, a)
		case err != nil:
			return nil, err
		}
	}
	return lost, err
}

// Forget takes away whatever is known of an account's second factor, also of one that
// was lost.
func (s *Watched) Forget(ctx context.Context, a Account) error {
	return s.Store.Change(ctx, a, func(r *Record) error {
		*r = Record{}
		return s.witness.Note(ctx, a, false)
	})
}
