package orders

import (
	"context"
	"fmt"
)

// Digests returns the Patch.Digest with which each order was last stored, or "" if the order must be
// sent in full. Any later change of an order removes its digest.
func (f *File) Digests(ctx context.Context, merchant string, numbers []string) (digests []string, err error) {
	switch t := f.kept.(type) {
	case *sqliteTable:
		digests, err = t.writer.digests(ctx, merchant, numbers)
	case *shared:
		digests, err = t.digests(ctx, merchant, numbers)
	}
	if err != nil {
		return nil, fmt.Errorf("compare orders: %w", err)
	}
	return digests, nil
}

// digestToStore keeps a digest only if the patch had nothing to report. Storing a refund again
// repeats the check against the order's payouts.
func (b *batch) digestToStore(p *Patch, next *record, kept bool) string {
	if b.Staff != "" || kept || next.fromStaff() || next.Refunded.Minor > 0 || p.lacksRefunds() || next.Block != nil {
		return ""
	}
	return p.Digest
}

// digestOf is "" for a number that has other entries too: an update may move or remove them.
func digestOf(known []entry, merchant string) string {
	if len(known) != 1 || known[0].merchant != merchant || known[0].facts == nil {
		return ""
	}
	return known[0].facts.Digest
}

func (w *writer) digests(ctx context.Context, merchant string, numbers []string) ([]string, error) {
	select {
	case w.turn <- struct{}{}:
		defer func() { <-w.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if w.conn == nil {
		return nil, errClosed
	}
	if err := w.conn.Exec("BEGIN"); err != nil { // or each lookup would take a lock of its own
		return nil, err
	}
	defer func() { _ = w.conn.Exec("ROLLBACK") }() // nothing was written
	digests := make([]string, len(numbers))
	for i, no := range numbers {
		if i%settleEvery == settleEvery-1 {
			w.conn.Settle()
		}
		_, known, err := w.known(no)
		if err != nil {
			return nil, err
		}
		digests[i] = digestOf(known, merchant)
	}
	return digests, nil
}

func (s *shared) digests(ctx context.Context, merchant string, numbers []string) ([]string, error) {
	digests := make([]string, len(numbers))
	known, err := s.entries(ctx, numbers)
	for i, no := range numbers {
		digests[i] = digestOf(known[no], merchant)
	}
	return digests, err
}
