package smsdispatch_test

import (
	"context"

	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/sms"
)

type fusedSender struct {
	*ledgertest.Fuse
	sms.Sender
}

func (f fusedSender) Send(ctx context.Context, m sms.Message) (string, error) {
	return ledgertest.Through(f.Fuse, func() (string, error) { return f.Sender.Send(ctx, m) })
}
