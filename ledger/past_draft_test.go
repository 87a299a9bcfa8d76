package ledger

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestDraft asks what another policy would have decided, with a draft that keeps next to
// nothing in memory and with a plain state: both say the same, and leave no files.
func TestDraft(t *testing.T) {
	log := projtest.NewLog()
	story, err := projtest.NewStory(5, log, 2)
	if err == nil {
		err = story.Play(500)
	}
	if err != nil {
		t.Fatal(err)
	}
	fs := vfs.NewMem()
	p := NewPast(log, fs, "/past")
	p.l.o.IdleRecords = 8
	for _, m := range story.Merchants() {
		policy := m.Adopted.Policy
		policy.AmountMax = &domain.Money{Minor: 700, Currency: m.Profile.Currency}
		policy.OrderCountMax, policy.ApprovalRules = 1, nil
		ask := func(s replay.State) replay.Comparison {
			t.Helper()
			w := replay.NewWhatIf(policy, time.Time{}, time.Time{}, s, nil)
			for e, err := range log.ReadStream(t.Context(), domain.MerchantStream(m.ID), 0, eventstore.ReadOptions{}) {
				if err == nil {
					err = w.Fold(&e)
				}
				if err != nil {
					t.Fatal(err)
				}
			}
			return w.Result()
		}
		want := ask(replay.Folded{M: domain.NewMerchant(m.ID)})
		if want.Otherwise < 10 {
			t.Errorf("%d requests turn out otherwise, too few to say anything", want.Otherwise)
		}
		if err := p.Draft(t.Context(), domain.MerchantStream(m.ID), func(d *Draft) error {
			if diff := cmp.Diff(asText(t, want), asText(t, ask(d))); diff != "" {
				t.Errorf("with a draft (-plain state +draft):\n%s", diff)
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		if left, err := fs.List("/past/draft"); err != nil || len(left) > 0 {
			t.Errorf("files left: %v, %v", left, err)
		}
	}
}
