package conditions

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/internal/app/connection"
)

// settingsRecommended spares a sandbox, which risks no money and gets backup.strict by going live.
func (s *Source) settingsRecommended(ctx context.Context) ([]Finding, error) {
	if s.Store == nil || !s.hasRealRail() {
		return nil, nil
	}
	names, err := s.choices.Offered(ctx, s.Store, s.StrictBackupSet || s.backup().Strict)
	if len(names) == 0 {
		return nil, err
	}
	list := strings.Join(names, ", ")
	return []Finding{{Value: list, Detail: "recommended settings are off: " + list}}, nil
}

func (s *Source) hasRealRail() bool {
	if s.Node != nil {
		return s.Node.HasRealRail()
	}
	connected, _ := connection.Read(s.Home.Connections()) // railMissing reports an invalid file
	return len(connected) > 0
}
