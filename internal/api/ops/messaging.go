package ops

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/api/route"
)

func (s *Handlers) messagingRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-sms-provider", Method: http.MethodGet, Path: "/v1/sms",
		Summary: "Retrieve the status of the SMS provider", Tags: []string{"operations"},
	}, func(context.Context, *route.Call, *struct{}) (*route.Body[types.SMSProvider], error) {
		return route.OK(s.smsProvider()), nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "test-sms-provider", Method: http.MethodPost, Path: "/v1/sms:test",
		Summary: "Send a test SMS with a dummy code, or enter that code", Tags: []string{"operations"},
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.SMSTest }) (*route.Body[types.TestResult], error) {
		if in.Body.Code != "" {
			return s.confirmTestSMS(in.Body.Code)
		}
		if s.smsProvider().Kind == "" {
			return nil, route.NotFound("no SMS provider is configured")
		}
		if _, err := person.Phone(in.Body.Phone, ""); err != nil {
			return nil, route.BadRequest("body.phone", "invalid phone number")
		}
		return testResult(s.Messaging.TestSMS(ctx, in.Body.Phone, c.Lang)), nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "list-notification-channels", Method: http.MethodGet, Path: "/v1/notifications",
		Summary: "List notification channels", Tags: []string{"operations"},
	}, func(context.Context, *route.Call, *struct{}) (*route.Body[types.NotificationChannels], error) {
		all, err := s.channels()
		return route.OK(types.NotificationChannels{Channels: append([]types.NotificationChannel{}, all...)}), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "test-notification-channel", Method: http.MethodPost, Path: "/v1/notifications:test",
		Summary: "Send a test notification", Tags: []string{"operations"},
	}, func(ctx context.Context, _ *route.Call, in *struct {
		Channel string `query:"channel" maxLength:"64" doc:"Name of the channel"`
	},
	) (*route.Body[types.TestResult], error) {
		all, err := s.channels()
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(c types.NotificationChannel) bool { return c.Name == in.Channel }) {
			return nil, route.NotFound("no notification channel has this name")
		}
		return testResult(s.Messaging.TestChannel(ctx, in.Channel)), nil
	})
}

func (s *Handlers) confirmTestSMS(code string) (*route.Body[types.TestResult], error) {
	if s.Messaging == nil {
		return nil, route.NotFound("no test SMS waits for its code")
	}
	right, err := s.Messaging.ConfirmTestSMS(code)
	if err != nil {
		return nil, err
	}
	if !right {
		return testResult(errors.New("the code is not that of the last test SMS")), nil
	}
	return testResult(nil), nil
}

func (s *Handlers) smsProvider() types.SMSProvider {
	if s.Messaging == nil {
		return types.SMSProvider{Simulated: s.SandboxOf("").SMS}
	}
	return s.Messaging.SMSProvider()
}

func (s *Handlers) channels() ([]types.NotificationChannel, error) {
	if s.Messaging == nil {
		return nil, nil
	}
	return s.Messaging.Channels()
}

func testResult(err error) *route.Body[types.TestResult] {
	if err != nil {
		return route.OK(types.TestResult{Error: err.Error()})
	}
	return route.OK(types.TestResult{OK: true})
}
