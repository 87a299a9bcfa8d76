package backup

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestBackupIsStrictUnlessSomebodyChoseOtherwise(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		setting                   string
		declined, wasStrict, want bool
	}{
		"by default":               {want: true},
		"set to off":               {setting: "off", wasStrict: true},
		"declined":                 {declined: true},
		"declined, and set to on":  {setting: "on", declined: true, want: true},
		"declined while it was on": {declined: true, wasStrict: true, want: true},
	} {
		w := ledgertest.New(t, nil)
		if c.declined {
			w.Give("", "decline", ledgertest.Platform, ledgertest.Day(0),
				domain.RecordAccess{Action: domain.AccessConnectionSaved, Interface: "cli", ID: "recommended/declined/backup.strict"})
		}
		env := map[string]string{"AMENDS_BACKUP_STRICT": c.setting}
		config, err := settings.New(settings.File{}, func(name string) string { return env[name] }, func(string) (string, bool) { return "", false })
		if err != nil {
			t.Fatal(err)
		}
		if got, err := IsStrict(t.Context(), config, w.Store, State{Strict: c.wasStrict}); got != c.want || err != nil {
			t.Errorf("%s: %t, %v", name, got, err)
		}
	}
}
