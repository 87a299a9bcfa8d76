package books

import "testing"

// A rail is given an account as rails.Account writes it, and tells that.
func TestSamePayee(t *testing.T) {
	for _, tt := range []struct {
		ours, theirs string
		want         bool
	}{
		{"bank：6222 0212，李四", "bank:62220212, 李四", true}, {"bank:62220212", "bank:62220213", false}, {"buyer-1", "buyer-1", true}, {"buyer-1", "buyer-2", false}, {"", "bank:1", false},
	} {
		if got := samePayee(tt.ours, tt.theirs); got != tt.want {
			t.Errorf("%q and %q: %v", tt.ours, tt.theirs, got)
		}
	}
}
