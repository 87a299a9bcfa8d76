package reconcile

import (
	"context"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// CloseDay closes the day that the command names, and ties it to the log.
func (b Books) CloseDay(ctx context.Context, r ledger.Request, command domain.SealStatement) (ledger.Receipt, error) {
	head, position, err := b.logHead(ctx)
	if err != nil {
		return ledger.Receipt{}, err
	}
	command.Head, command.Position = head, int64(position)
	r.Command, r.BindKey, r.Key = command, r.Key != "", workflow.KeyOrNew(r.Key)
	return workflow.Do(ctx, b.Ledger, r)
}

// CloseDue closes the day that is due at a merchant, or for "" at each. The log's head is taken
// once, before the first: it covers all that happened until then.
func (b Books) CloseDue(ctx context.Context, merchant string) (all []ledger.Receipt, err error) {
	merchants, err := b.Reader.Merchants(ctx, merchant)
	if err != nil {
		return nil, err
	}
	head, position, err := b.logHead(ctx)
	if err != nil {
		return nil, err
	}
	for _, merchant := range merchants {
		var day string
		var due bool
		if err := b.Ledger.View(ctx, merchant, func(m *domain.Merchant) {
			if zone, err := time.LoadLocation(m.Profile.Zone); err == nil {
				day, due = m.SealDue(b.Clock.Now(), zone)
			}
		}); err != nil {
			return nil, err
		}
		if !due {
			continue
		}
		receipt, err := b.Ledger.Do(ctx, ledger.Request{
			Merchant: merchant, Key: "seal:" + day, Actor: domain.Actor{Role: domain.RoleClock},
			Command: domain.SealStatement{Day: day, Head: head, Position: int64(position)},
		})
		if err != nil {
			return nil, fmt.Errorf("seal %s of %s: %w", day, merchant, err)
		}
		all = append(all, receipt)
	}
	return all, nil
}

// Signer keeps the log's Merkle tree, as *audit.Checkpoints does.
type Signer interface {
	Tree() *audit.Tree
	Latest() (audit.Checkpoint, bool)
}

// logHead is the Merkle root of the log, in hexadecimal, and the position of the
// last event that it covers.
func (b Books) logHead(ctx context.Context) (string, eventstore.Position, error) {
	if b.Signer != nil {
		// The root stays in the log for good, so a stored tree counts only while it has the signed root.
		tree := b.Signer.Tree()
		signed, _ := b.Signer.Latest()
		if head, position, err := headOf(ctx, tree); err == nil && (signed.Size == 0 || tree.Matches(ctx, signed) == nil) {
			return head, position, nil
		}
	}
	return headOf(ctx, audit.NewTree(b.Reader.Store))
}

// headOf extends a tree to the end of the log. Others may extend it further meanwhile.
func headOf(ctx context.Context, tree *audit.Tree) (head string, position eventstore.Position, err error) {
	if err := tree.Extend(ctx, -1); err != nil {
		return "", 0, fmt.Errorf("read the log's tree head: %w", err)
	}
	size := tree.Size()
	root, err := tree.Root(ctx, size)
	if err == nil && size > 0 {
		_, position, err = tree.Leaf(ctx, size-1)
	}
	if err != nil {
		return "", 0, fmt.Errorf("read the log's tree head: %w", err)
	}
	return hex.EncodeToString(root[:]), position, nil
}
