package operate

import (
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

const backupStrict = backup.StrictSetting

// isComplete reports whether the restore leaves no gap. A bucket cannot know that backup.strict was
// turned off during its outage, so the operator's settings overrule it.
func (r *restorer) isComplete(h datadir.Home) bool {
	turnedOff := r.a.Settings.Source[backupStrict] != "" && r.a.Settings.Text(backupStrict) == "off"
	return backup.RestoredComplete(h) && !turnedOff && !r.o.acceptLoss
}

// servedLeniently reports whether the service last ran a backup that was not strict, as after a recorded refusal.
func (a *App) servedLeniently() bool {
	folder, err := a.HomeFolder()
	if err != nil {
		return false
	}
	state, err := backup.ReadState(datadir.Home(folder))
	return err == nil && state.Folder != "" && !state.Strict
}
