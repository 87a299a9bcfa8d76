package api

import (
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/person"
)

// Messaging reports on the SMS provider and the notification channels, and tests them. A test
// returns an error if the message was not accepted; the caller sees its text.
type Messaging interface {
	SMSProvider() types.SMSProvider
	TestSMS(ctx context.Context, phone string, lang explain.Lang) error
	Channels() ([]types.NotificationChannel, error)
	TestChannel(ctx context.Context, name string) error
}

func (s *Server) smsRoutes() {
	register(s, huma.Operation{
		OperationID: "get-sms-provider", Method: http.MethodGet, Path: "/v1/sms",
		Summary: "Retrieve the status of the SMS provider", Tags: []string{"operations"},
	}, func(context.Context, *call, *struct{}) (*bodyOf[types.SMSProvider], error) {
		return &bodyOf[types.SMSProvider]{s.smsProvider()}, nil
	})
	register(s, huma.Operation{
		OperationID: "test-sms-provider", Method: http.MethodPost, Path: "/v1/sms:test",
		Summary: "Send a test SMS with a dummy code", Tags: []string{"operations"},
	}, func(ctx context.Context, c *call, in *struct{ Body types.SMSTest }) (*bodyOf[types.TestResult], error) {
		if s.smsProvider().Kind == "" {
			return nil, notFound("no SMS provider is configured")
		}
		if _, err := person.Phone(in.Body.Phone, ""); err != nil {
			return nil, badRequest("body.phone", "invalid phone number")
		}
		return testResult(s.o.Upkeep.Messaging.TestSMS(ctx, in.Body.Phone, c.lang)), nil
	})
}

func (s *Server) notificationRoutes() {
	register(s, huma.Operation{
		OperationID: "list-notification-channels", Method: http.MethodGet, Path: "/v1/notifications",
		Summary: "List notification channels", Tags: []string{"operations"},
	}, func(context.Context, *call, *struct{}) (*bodyOf[types.NotificationChannels], error) {
		all, err := s.channels()
		return &bodyOf[types.NotificationChannels]{types.NotificationChannels{Channels: append([]types.NotificationChannel{}, all...)}}, err
	})
	register(s, huma.Operation{
		OperationID: "test-notification-channel", Method: http.MethodPost, Path: "/v1/notifications:test",
		Summary: "Send a test notification", Tags: []string{"operations"},
	}, func(ctx context.Context, _ *call, in *struct {
		Channel string `query:"channel" maxLength:"64" doc:"Name of the channel"`
	},
	) (*bodyOf[types.TestResult], error) {
		all, err := s.channels()
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(c types.NotificationChannel) bool { return c.Name == in.Channel }) {
			return nil, notFound("no notification channel has this name")
		}
		return testResult(s.o.Upkeep.Messaging.TestChannel(ctx, in.Channel)), nil
	})
}

func (s *Server) smsProvider() types.SMSProvider {
	if s.o.Upkeep.Messaging == nil {
		return types.SMSProvider{Simulated: s.sandboxOf("").SMS}
	}
	return s.o.Upkeep.Messaging.SMSProvider()
}

func (s *Server) channels() ([]types.NotificationChannel, error) {
	if s.o.Upkeep.Messaging == nil {
		return nil, nil
	}
	return s.o.Upkeep.Messaging.Channels()
}

func testResult(err error) *bodyOf[types.TestResult] {
	if err != nil {
		return &bodyOf[types.TestResult]{types.TestResult{Error: err.Error()}}
	}
	return &bodyOf[types.TestResult]{types.TestResult{OK: true}}
}
