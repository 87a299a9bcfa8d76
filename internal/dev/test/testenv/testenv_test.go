package testenv

import (
	"os"
	"testing"
)

func TestClear(t *testing.T) {
	stays := map[string]bool{"AMENDS_HOME": false, "AMENDS_NONSENSE": false, "AMENDS_TEST_POSTGRES": true, "AMENDS_TORTURE": true, "AMENDSX": true}
	for name := range stays {
		t.Setenv(name, "1")
	}
	Clear()
	for name, want := range stays {
		if _, set := os.LookupEnv(name); set != want {
			t.Errorf("%s is set: %t, want %t", name, set, want)
		}
	}
}
