package conditions

import (
	"context"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/ledger"
)

// merchantLoading has one finding for all loads, so that an upgrade causes one notification.
func (s *Source) merchantLoading(context.Context) ([]Finding, error) {
	loads := s.Node.Ledger.Loads()
	if len(loads) == 0 {
		return nil, nil
	}
	return []Finding{{Detail: "merchants are being loaded: " + describeLoads(loads)}}, nil
}

// loadsDescribed keeps the finding to a few lines.
const loadsDescribed = 10

func describeLoads(loads []ledger.Load) string {
	var parts []string
	for _, l := range loads[:min(len(loads), loadsDescribed)] {
		parts = append(parts, fmt.Sprintf("%s, %d of %d events", l.Merchant, l.Loaded, l.Total))
	}
	if more := len(loads) - len(parts); more > 0 {
		parts = append(parts, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(parts, "; ")
}
