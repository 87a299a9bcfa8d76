package backup

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/policy/upgrade"
)

// StrictSetting makes payments wait for their upload, however long the bucket is unavailable.
const StrictSetting = "backup.strict"

// IsStrict is the value of StrictSetting. Unless the operator has set it, it is off only if an administrator
// declined it under an earlier release. Declining never turned it off, so a backup that last ran strictly stays so.
func IsStrict(ctx context.Context, config *settings.Config, log eventstore.Store, last State) (bool, error) {
	if config.Source[StrictSetting] != "" {
		return config.Text(StrictSetting) != "off", nil
	}
	if last.Strict {
		return true, nil
	}
	declined, err := upgrade.Declined(ctx, log, StrictSetting)
	return !declined, err
}
