package statementfile

import "context"

// Options say how a statement is imported.
type Options struct {
	DryRun bool // report without recording anything
	// Accepted, if set, is called when the file has been read, before the ledger checks or records anything.
	Accepted func(parts []Part) error
}

// PartError reports that a part failed. Nothing was imported, unless the statement is Incomplete.
type PartError struct {
	Key string // the part's idempotency key
	Err error
}

func (e *PartError) Error() string { return e.Err.Error() }

func (e *PartError) Unwrap() error { return e.Err }

// Import checks a statement, stores its file and reconciles its lines, for the merchant of the session
// or for all. It returns the result of each line. If the ledger would refuse any line, nothing is
// stored. Importing a file again changes nothing.
func Import(ctx context.Context, s *Session, b *Statement, o Options) ([]LineResult, error) {
	s, err := s.snapshot(ctx)
	if err != nil {
		return nil, err
	}
	parts, err := b.plan(ctx, s)
	if err == nil && o.Accepted != nil {
		err = o.Accepted(parts)
	}
	if err != nil {
		return nil, err
	}
	checked, failed, err := b.check(ctx, s, parts)
	switch {
	case failed != nil:
		return b.refuseAll(ctx, s, parts, failed, err, o.DryRun)
	case err != nil:
		return nil, err
	case o.DryRun:
		unassigned, err := b.openUnassigned(ctx, s, true)
		return append(unassigned, checked...), err
	}
	if err := b.StoreOriginal(ctx, s, parts); err != nil {
		return nil, err
	}
	results, err := b.record(ctx, s, parts)
	b.Incomplete = err != nil
	return results, err
}

// plan matches the rows with merchants and payouts, and returns the commands to send.
func (b *Statement) plan(ctx context.Context, s *Session) ([]Part, error) {
	if err := b.Read(); err != nil {
		return nil, err
	}
	if err := b.checkRail(ctx, s); err != nil {
		return nil, err
	}
	if err := b.Examine(ctx, s); err != nil || b.OnlyTrades() {
		return nil, err
	}
	if err := b.findNeighbours(ctx, s); err != nil {
		return nil, err
	}
	return statementParts(ctx, s, b)
}

func (b *Statement) record(ctx context.Context, s *Session, parts []Part) ([]LineResult, error) {
	all, err := b.openUnassigned(ctx, s, false)
	if err != nil {
		return nil, err
	}
	for _, p := range parts {
		out, err := p.Send(ctx, s, false)
		if err != nil {
			return nil, &PartError{p.Key, err}
		}
		all = append(all, p.results(b.File, s.Actor, decoded(out.Value.Events...), out.Replayed, false)...)
	}
	return all, nil
}
