package conditions

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/node/live"
)

// This file has what a live ledger still lacks, whichever way it went live.

func (s *Source) smsSimulated(context.Context) ([]Finding, error) {
	if sandbox := s.Node.Live.Sandbox(live.Everybody); sandbox.Payouts == types.SandboxAll || !sandbox.SMS {
		return nil, nil
	}
	return []Finding{{Detail: "no SMS provider is connected, so no phone gets a code", Try: "connect one with amends sms add"}}, nil
}

func (s *Source) recoveryKeyUnsaved(ctx context.Context) ([]Finding, error) {
	if s.Store == nil || !s.hasRealRail() || s.keySaved.Load() {
		return nil, nil
	}
	last, exists, _ := backup.Last(s.Home) // backupOld and doctor report a damaged note
	if !exists || last.WithSecrets {
		return nil, nil
	}
	saved, err := backup.KeyIsSaved(ctx, s.Store)
	if s.keySaved.Store(saved); saved || err != nil {
		return nil, err
	}
	return []Finding{{
		Detail: "no backup opens without the recovery key, and none was saved from this machine",
		Try:    "run amends backup key FILE, and keep that file away from the machine and from the backups",
	}}, nil
}
