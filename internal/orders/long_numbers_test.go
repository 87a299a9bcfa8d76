package orders

import (
	"context"
	"errors"
	"strings"
	"testing"
)

func TestLongNumbers(t *testing.T) {
	want := func(t *testing.T, f *File, merchant, short, want string) {
		t.Helper()
		if got, err := f.LongNumbers(t.Context(), merchant, short); strings.Join(got, " ") != want || err != nil {
			t.Errorf("%s of %s: got %q, %v; want %q", short, merchant, got, err, want)
		}
	}
	files(t, func(t *testing.T, f *File) {
		update("", 0, "").send(t, f, "#007")
		update("", 0, "").and(forAll).send(t, f, "08")
		for short, long := range map[string]string{"7": "#007", "007": "#007", "8": "08", "#7": "", "70": ""} {
			want(t, f, "m", short, long)
		}
		want(t, f, "other", "7", "")
	})
	for _, long := range []string{"#7", "07"} { // in a file that was written before it was opened
		path := t.TempDir() + "/orders.db"
		update("", 0, "").send(t, openFile(t, path), long)
		want(t, openFile(t, path), "m", "7", long)
	}
}

func TestFileWithoutLongNumbersIsNotAskedForThem(t *testing.T) {
	for no, asked := range map[string]bool{"7": false, "#7": true} {
		f := openFile(t, t.TempDir()+"/orders.db")
		update("", 0, "").send(t, f, no)
		cancelled, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := f.LongNumbers(cancelled, "m", "7"); errors.Is(err, context.Canceled) != asked {
			t.Errorf("with the order %s: %v", no, err)
		}
		if _, err := f.LongNumbers(cancelled, "m", "#7"); err != nil {
			t.Errorf("a number that has no longer form: %v", err)
		}
	}
}
