package offsite

import (
	"bytes"
	"context"
	"fmt"
)

// Test checks that the bucket allows every request of a backup, and holds no other ledger.
func (a *Archive) Test(ctx context.Context) error {
	if err := a.checkKey(ctx); err != nil {
		return err
	}
	if _, err := listSeries(ctx, a.bucket); err != nil {
		return err
	}
	name := fmt.Sprintf("probe-%016x", randomID())
	if err := a.bucket.Put(ctx, name, []byte(name)); err != nil {
		return err
	}
	content, readErr := a.bucket.Get(ctx, name)
	if err := a.bucket.Delete(ctx, name); err != nil {
		return err
	}
	if readErr == nil && !bytes.Equal(content, []byte(name)) {
		return fmt.Errorf("%s/%s: the bucket returned other content than was written", a, name)
	}
	return readErr
}

// Probe makes one small request to the bucket.
func (s *Shipper) Probe(ctx context.Context) error {
	_, err := s.archive.readWriter(ctx)
	return err
}
