package reconcile

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/sms"
)

type fixedSigner struct {
	tree   *audit.Tree
	signed audit.Checkpoint
}

func (s fixedSigner) Tree() *audit.Tree                { return s.tree }
func (s fixedSigner) Latest() (audit.Checkpoint, bool) { return s.signed, true }

func TestHeadIsTheLogsWhateverTheStoredTree(t *testing.T) {
	codes, codesErr := sms.NewCodes([]byte(ledgertest.Key))
	ctx, w, other := t.Context(), ledgertest.New(t, codes), ledgertest.New(t, codes)
	w.Open("m1", "ph_1", domain.Policy{})
	other.Open("m2", "ph_2", domain.Policy{})
	behind := audit.NewTree(w.Store)
	extendErr := behind.Extend(ctx, 3)
	root, rootErr := behind.Root(ctx, 3)
	tail, tailErr := w.Store.Tail(ctx)
	b := Books{Reader: workflow.Reader{Store: w.Store}}
	want, _, err := b.logHead(ctx)
	if err := errors.Join(codesErr, extendErr, rootErr, tailErr, err); err != nil {
		t.Fatal(err)
	}
	for name, tree := range map[string]*audit.Tree{"behind": behind, "wrong": audit.NewTree(other.Store)} {
		b.Signer = fixedSigner{tree, audit.Checkpoint{Size: 3, Root: root}}
		if got, position, err := b.logHead(ctx); got != want || position != tail || err != nil {
			t.Errorf("%s: %s at %d, want %s at %d: %v", name, got, position, want, tail, err)
		}
	}
}

func TestHeadExtendsTheSignersTree(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	whole := audit.NewTree(s.Store)
	s.must(whole.Extend(s.ctx, -1))
	root, err := whole.Root(s.ctx, 3)
	s.must(err)
	// Without a reader, the head can only come from the signer's tree.
	for _, signed := range []audit.Checkpoint{{}, {Size: 3, Root: root}} {
		tree := audit.NewTree(s.Store)
		_, _, err := Books{Signer: fixedSigner{tree, signed}}.logHead(s.ctx)
		if err != nil || tree.Size() != whole.Size() {
			t.Errorf("signed at %d: %d leaves, want %d: %v", signed.Size, tree.Size(), whole.Size(), err)
		}
	}
}

func TestDueDayIsClosedOnce(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00})
	for _, want := range []int{1, 0} {
		if receipts, err := s.books.CloseDue(s.ctx, ""); err != nil || len(receipts) != want {
			t.Errorf("%d days were closed, want %d: %v", len(receipts), want, err)
		}
	}
}
