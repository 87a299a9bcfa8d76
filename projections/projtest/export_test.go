package projtest

import (
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// CloseBreaks closes the first open break of each merchant.
func (s *Story) CloseBreaks() error {
	for _, p := range s.cast {
		if open := slices.Sorted(maps.Keys(p.m.Breaks)); len(open) > 0 {
			if err := s.do(p, platform, domain.CloseBreak{Break: open[0], Resolution: domain.ResolvedWrittenOff}); err != nil {
				return err
			}
		}
	}
	return nil
}
