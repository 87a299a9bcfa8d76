package call

import (
	"context"
	"slices"
)

// See calls look with a session at the merchant that a verb names; one that does not exist is
// not found.
func (c *Call) See(ctx context.Context, look func(context.Context, *Session) error) error {
	return c.Dial(ctx, Needs{Acts: true}, func(ctx context.Context, s *Session) error {
		name, err := s.Named(ctx)
		if err != nil {
			return err
		}
		return s.see(ctx, name, look)
	})
}

func (s *Session) see(ctx context.Context, merchant string, look func(context.Context, *Session) error) error {
	if err := s.At(ctx, merchant); err != nil {
		return err
	}
	if s.Profile == nil {
		_, err := s.ThisMerchant.Get(ctx) // which says why not
		return err
	}
	return look(ctx, s)
}

// SeeAll is See for listings: without --merchant they cover all merchants that the caller may
// see.
func (c *Call) SeeAll(ctx context.Context, look func(context.Context, *Session) error, show func() error) error {
	return c.Dial(ctx, Needs{Acts: true}, func(ctx context.Context, s *Session) error {
		if err := s.SeeEach(ctx, look); err != nil {
			return err
		}
		return show()
	})
}

// SeeEach calls look with a session at the merchant that is named, or at each.
func (s *Session) SeeEach(ctx context.Context, look func(context.Context, *Session) error) error {
	all := []string{s.Call.Merchant}
	if s.Call.Merchant == "" {
		var err error
		if all, err = s.MerchantIDs(ctx); err != nil {
			return err
		}
	}
	for _, merchant := range all {
		if err := s.see(ctx, merchant, look); err != nil {
			return err
		}
	}
	return nil
}

// MerchantIDs lists every merchant.
func (s *Session) MerchantIDs(ctx context.Context) (all []string, err error) {
	if s.emptyLog {
		return nil, nil
	}
	for b, err := range s.Merchants(ctx, s.Fresh) {
		if err != nil {
			return nil, err
		}
		all = append(all, b.Merchant)
	}
	return slices.Compact(all), nil // in order
}
