package identity

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestLists(t *testing.T) {
	w := newWorld(t)
	a, _ := w.issue(Grant{Subject: "amy", Role: domain.RoleAgent, Merchant: "m1", TTL: time.Hour})
	_, b := w.issue(amy)
	_, err := w.ring.RevokeToken(ctx, b.ID)
	must(t, err)
	w.clock.Advance(2 * time.Hour)
	w.issue(amy)
	all, err := w.ring.Tokens()
	must(t, err)
	var states []string
	for _, l := range all {
		states = append(states, l.Subject+" "+l.State)
	}
	if diff := cmp.Diff([]string{"amy expired", "amy revoked", "amy live"}, states); diff != "" {
		t.Error(diff)
	}
	if bytes.Contains(w.fs.Bytes("/home/identity.json"), []byte(a[strings.LastIndex(a, ".")+1:])) {
		t.Error("the file holds a token")
	}
}

func TestListHasWhatAnotherProcessHasJustIssued(t *testing.T) {
	w := newWorld(t)
	_, issued, err := w.openRing().Issue(ctx, amy)
	must(t, err)
	all, err := w.ring.Tokens()
	must(t, err)
	if len(all) != 1 || all[0].ID != issued.ID || all[0].State != "live" {
		t.Errorf("the list is %+v", all)
	}
}

// TestListsAreBounded: what is over makes room, what is not stays.
func TestListsAreBounded(t *testing.T) {
	over := func(n int) bool { return n < 3 }
	if list, err := makeRoom([]int{1, 2, 3, 4}, 5, over); len(list) != 4 || err != nil {
		t.Errorf("there was room: %v, %v", list, err)
	}
	if list, err := makeRoom([]int{1, 2, 3, 4}, 4, over); !slices.Equal(list, []int{3, 4}) || err != nil {
		t.Errorf("%v, %v", list, err)
	}
	if _, err := makeRoom([]int{3, 4, 5, 6}, 4, over); !errors.Is(err, ErrFull) {
		t.Errorf("%v", err)
	}
	w := newWorld(t)
	for range maxRingKeys - 1 {
		_, err := w.ring.RotateKey(ctx)
		must(t, err)
	}
	if _, err := w.ring.RotateKey(ctx); !errors.Is(err, ErrFull) {
		t.Errorf("a key too many: %v", err)
	}
	token, _ := w.issue(amy)
	w.refused(token, "") // the refusal changed nothing
	w.clock.Advance(MaxTTL + time.Hour)
	_, err := w.ring.RotateKey(ctx)
	must(t, err)
	if keys, err := w.ring.Keys(); len(keys) != 2 || err != nil {
		t.Errorf("%d keys are left, %v", len(keys), err)
	}
}

// TestFullLists: a file with as much in it as there may be.
func TestFullLists(t *testing.T) {
	if testing.Short() {
		t.Skip("30,000 entries, read and written ten times; nothing in it is concurrent")
	}
	w := newWorld(t)
	live, _ := w.issue(amy)
	must(t, w.ring.change(ctx, func(f *ringFile) error {
		old := monday.Add(-MaxTTL - time.Hour)
		for i := len(f.Tokens); i < maxListed; i++ {
			f.Tokens = append(f.Tokens, Issued{ID: fmt.Sprint("t_", i), Expires: old})
			f.Revoked = append(f.Revoked, revokedID{fmt.Sprint("r_", i), old})
			f.Cutoffs = append(f.Cutoffs, revokedFrom{Subject: fmt.Sprint("s_", i), UpTo: old})
		}
		f.Revoked = append(f.Revoked, revokedID{"r_now", monday})
		f.Cutoffs = append(f.Cutoffs, revokedFrom{Subject: "now", UpTo: monday})
		return nil
	}))
	w.issue(amy)
	_, err := w.ring.RevokeToken(ctx, "r_new")
	must(t, err)
	must(t, w.ring.RevokeAll(ctx, "bob", "m1"))
	if f := w.ring.latest.Load().file; len(f.Tokens) != 2 || len(f.Revoked) != 2 || len(f.Cutoffs) != 2 {
		t.Errorf("%d tokens, %d revoked ones, %d cut-offs are remembered, want 2 of each", len(f.Tokens), len(f.Revoked), len(f.Cutoffs))
	}
	w.refused(live, "")
	must(t, w.ring.change(ctx, func(f *ringFile) error {
		for i := len(f.Revoked); i < maxListed; i++ {
			f.Revoked = append(f.Revoked, revokedID{fmt.Sprint("r_", i), monday})
		}
		return nil
	}))
	if _, err := w.ring.RevokeToken(ctx, "r_more"); !errors.Is(err, ErrFull) {
		t.Errorf("one too many: %v", err)
	}
}
