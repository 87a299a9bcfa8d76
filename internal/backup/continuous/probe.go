package continuous

import (
	"bytes"
	"context"
	"errors"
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

// Probe reports whether this node reaches the backup, with at most one small request.
func (s *Shipper) Probe(ctx context.Context) error {
	if err := s.Status().Err; errors.Is(err, ErrUnconfirmed) { // another node may have the disk mounted
		return err
	}
	_, err := s.archive.readWriter(ctx)
	return err
}
