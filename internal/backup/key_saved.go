package backup

import (
	"context"
	"encoding/json"
	"path/filepath"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
)

// File is the key as people store it.
func (k RecoveryKey) File() ([]byte, error) {
	content, err := json.MarshalIndent(k, "", "  ")
	return append(content, '\n'), err
}

// KeyIsSaved reports whether the log records that somebody has taken a copy of the recovery key.
func KeyIsSaved(ctx context.Context, log eventstore.Store) (bool, error) {
	if head, err := log.Head(ctx, domain.AccessStream); err != nil || head < 0 {
		return false, err
	}
	for rec, err := range log.ReadStream(ctx, domain.AccessStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return false, err
		}
		event, _ := domain.Decode(rec.Type, rec.Version, rec.Data) // what cannot be read is no download
		if e, ok := event.(domain.AccessChanged); ok && e.Action == domain.AccessRecoveryKeyShown {
			return true, nil
		}
	}
	return false, nil
}

// Contains reports whether a file would be in the directory of the latest manual backup, or of the continuous one.
func Contains(h datadir.Home, file string) bool {
	// A damaged note names no directory.
	manual, _ := jsonfile.Read[lastBackup](h.Path(datadir.LastBackupFile), datadir.LastBackupFile)
	state, _ := ReadState(h)
	inManual := manual.Folder != "" && datadir.Home(filepath.Dir(manual.Folder)).Contains(file)
	return inManual || filepath.IsAbs(state.Folder) && datadir.Home(state.Folder).Contains(file)
}
