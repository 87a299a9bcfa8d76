package settings

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSettingAsTheManualSpellsIt(t *testing.T) {
	for text, valid := range map[string]bool{
		"backup.strict: on\n":                                    true,
		"backup.strict: on\nbackup:\n  keep: 48h\n":              true,
		"backup:\n  # keep: 48h\nbackup.strict: on\n":            true,
		"backup.strict: on\nlimits.routes.confirm-payout: 5/m\n": true,
		"backup.strict: on\nbackup:\n  strict: off\n":            false,
		"backup.strict: on\nbackup: nightly\n":                   false,
		"backup.strikt: on\n":                                    false,
		"backup.strict: always\n":                                false,
	} {
		name := filepath.Join(t.TempDir(), NodeFile)
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := Read(name, false, nil)
		on := f.Values["backup.strict"].Value == "on" && f.in(Cluster)["backup.strict"].Value == "on"
		if (err == nil) != valid || on != valid {
			t.Errorf("%q: %v, error %v", text, f.Values, err)
		}
	}
}
