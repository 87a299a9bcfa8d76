package consoletest

import (
	"context"
	"errors"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// listedConnections makes every form of the connection pages appear. Package server tests saving them.
type listedConnections struct{ api.Connections }

func (listedConnections) List(context.Context) (types.Connections, error) {
	settings := []types.ConnectionSetting{{Name: "bucket", Required: true}, {Name: "key_secret", Required: true, Secret: true}}
	return types.Connections{
		Kinds:       []types.ConnectionKind{{Kind: "s3", Group: "backup", Settings: settings}, {Kind: "aliyun", Group: "sms"}},
		Connections: []types.Connection{{ConnectionSettings: types.ConnectionSettings{Kind: "s3", Name: "backup"}, Removable: true}},
	}, nil
}

// FakeMessaging has an SMS provider, a channel that works and one that does not.
type FakeMessaging struct{ SentTo sync.Map }

// SMSProvider reports a provider whose test was sent.
func (*FakeMessaging) SMSProvider() types.SMSProvider {
	return types.SMSProvider{Kind: "aliyun", Test: types.SMSTestSent}
}

// ConfirmTestSMS accepts any code.
func (*FakeMessaging) ConfirmTestSMS(string) (bool, error) { return true, nil }

// TestSMS notes the phone.
func (f *FakeMessaging) TestSMS(_ context.Context, phone string, _ explain.Lang) error {
	f.SentTo.Store(phone, true)
	return nil
}

// Channels lists the fake channels.
func (*FakeMessaging) Channels() ([]types.NotificationChannel, error) {
	return []types.NotificationChannel{{Name: "support", Kind: "wecom", Topics: []string{"approval", "failed"}}, {Name: "books", Kind: "mail"}}, nil
}

// TestChannel fails for the channel books.
func (f *FakeMessaging) TestChannel(_ context.Context, name string) error {
	if name == "books" {
		return errors.New("the mailbox is full")
	}
	f.SentTo.Store(name, true)
	return nil
}

// WithProviders gives the API providers that can be tested.
func WithProviders(o *api.Options, m *FakeMessaging) {
	sandbox := o.Rails
	o.Upkeep.Messaging, o.Upkeep.Connections = m, listedConnections{}
	o.Rails = func(ctx context.Context, book bool) ([]types.Rail, error) {
		all, err := sandbox(ctx, book)
		return append(all, types.Rail{Rail: "wechat", Kind: "wechat", OK: true}), err
	}
	o.Upkeep.TryRails = func(context.Context, string) ([]types.RailTrial, error) {
		return []types.RailTrial{{Rail: "wechat", What: "keys", OK: true, Tell: "accepted"}, {Rail: "wechat", What: "balance", Tell: "no permission"}}, nil
	}
}
