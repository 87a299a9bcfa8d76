package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Service is whether the merchant's payout service is open.
func (m Merchant) Service(ctx context.Context, opts ...Option) (types.Service, error) {
	return ask[types.Service](ctx, m.c, m.call("get service", http.MethodGet, opts, fixed("/service")))
}

// OpenService accepts the agreement, in the version that the owner has read, and opens
// the service.
func (m Merchant) OpenService(ctx context.Context, agreement string, opts ...Option) (Answer[types.Changed], error) {
	return m.AcceptAgreement(ctx, types.ServiceOpen{Agreement: agreement}, opts...)
}

// AcceptAgreement is OpenService with what the owner was shown.
func (m Merchant) AcceptAgreement(ctx context.Context, open types.ServiceOpen, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("open service", http.MethodPut, opts, fixed("/service")).json(open))
}

// CheckOpenService is what OpenService would do now, so it tells whether the merchant is eligible.
// It returns the same refusals, and records nothing.
func (m Merchant) CheckOpenService(ctx context.Context, agreement string, opts ...Option) (types.Changed, error) {
	c := m.call("open service", http.MethodPut, opts, fixed("/service")).json(types.ServiceOpen{Agreement: agreement})
	c.set("dry_run", "true")
	return ask[types.Changed](ctx, m.c, c)
}

// Agreement is the text of a version, in the client's language where there is one.
func (c *Client) Agreement(ctx context.Context, version string, opts ...Option) (types.Agreement, error) {
	s, err := segment("the agreement", version)
	call := newCall("get agreement", http.MethodGet, "/v1/agreements/"+s, opts)
	call.err = err
	return ask[types.Agreement](ctx, c, call)
}

// CloseService ends the service: payouts that are not yet submitted are cancelled.
// While one is at a rail, or its outcome is not known, this is refused.
func (m Merchant) CloseService(ctx context.Context, why string, opts ...Option) (Answer[types.Changed], error) {
	c := m.call("close service", http.MethodDelete, opts, fixed("/service"))
	c.set("why", why)
	return give[types.Changed](ctx, m.c, c)
}

// CheckCloseService is what CloseService would do now: the answer's events name the payouts
// that it would cancel. With a key that was used it is the stored answer.
func (m Merchant) CheckCloseService(ctx context.Context, why string, opts ...Option) (types.Changed, error) {
	c := m.call("close service", http.MethodDelete, opts, fixed("/service"))
	c.set("why", why)
	c.set("dry_run", "true")
	return ask[types.Changed](ctx, m.c, c)
}

// Outstanding adds up the open payouts, unpaid customers and open cases that the merchant would leave behind.
func (m Merchant) Outstanding(ctx context.Context, opts ...Option) (types.Outstanding, error) {
	return ask[types.Outstanding](ctx, m.c, m.call("get outstanding", http.MethodGet, opts, fixed("/outstanding")))
}

// SuspendService stops new payouts and submissions.
func (m Merchant) SuspendService(ctx context.Context, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("suspend service", http.MethodPost, opts, fixed("/service:suspend")).json(types.Why{Why: why}))
}

// ResumeService undoes SuspendService; what was held back goes on.
func (m Merchant) ResumeService(ctx context.Context, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("resume service", http.MethodPost, opts, fixed("/service:resume")).json(types.Why{}))
}

// SMSExemption is the amount up to which payouts need no SMS; zero is off.
func (m Merchant) SMSExemption(ctx context.Context, opts ...Option) (types.Exemption, error) {
	return ask[types.Exemption](ctx, m.c, m.call("get SMS exemption", http.MethodGet, opts, fixed("/sms-exemption")))
}

// SetSMSCover sets how much one code covers of a session's payouts, as far as the policy allows.
func (m Merchant) SetSMSCover(ctx context.Context, cover types.SMSCover, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("set SMS cover", http.MethodPut, opts, fixed("/sms-cover")).json(cover))
}

// SetSMSExemption lets small payouts go without an SMS, as far as the policy allows.
func (m Merchant) SetSMSExemption(ctx context.Context, upTo types.Money, opts ...Option) (Answer[types.Changed], error) {
	return m.PutSMSExemption(ctx, types.Exemption{Max: upTo}, opts...)
}

// PutSMSExemption is SetSMSExemption with the choice to include typed accounts.
func (m Merchant) PutSMSExemption(ctx context.Context, exemption types.Exemption, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("set SMS exemption", http.MethodPut, opts, fixed("/sms-exemption")).json(exemption))
}
