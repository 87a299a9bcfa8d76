package fault

import (
	"errors"
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestIn(t *testing.T) {
	err := fmt.Errorf("row 3: %w", New("time.not", "text", `"soon"`))
	if got, want := In("zh-Hans", err), texts.In("zh-Hans").Say("fault.time.not", "text", `"soon"`); got != want {
		t.Errorf("%s, want %s", got, want)
	}
	if !errors.Is(err, New("time.not")) || errors.Is(err, New("time.which")) {
		t.Error("a fault is not found by its code")
	}
	if got := In("en", errors.New("disk full")); got != "disk full" {
		t.Error(got)
	}
}
