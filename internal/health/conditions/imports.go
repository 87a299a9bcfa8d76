package conditions

import (
	"context"
	"fmt"
	"time"
)

func (s *Source) importsStopped(ctx context.Context) (all []Finding, _ error) {
	if s.Orders == nil {
		return nil, nil
	}
	late, err := s.Orders.LateImports(ctx, s.Now())
	for _, l := range late {
		f, whose, flag := Finding{Subject: l.Merchant}, "all merchants", " --merchant -"
		if l.Merchant != "" {
			f.Merchants = []string{l.Merchant}
			whose, flag = "merchant "+l.Merchant, " --merchant "+l.Merchant
		}
		f.Detail = fmt.Sprintf("the scheduled import of orders for %s has stopped: the last complete one was at %s", whose, l.ImportedAt.Format(time.RFC3339))
		f.Try = "read the import's log, such as journalctl -u 'amends-orders@*'; if it ended on purpose, run amends orders import --next-within 0" + flag
		all = append(all, f)
	}
	return all, err
}
