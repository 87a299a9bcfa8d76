package api

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/totp"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// factorRoutes are an owner's second factor: codes of an authenticator app.
func (s *Server) factorRoutes() {
	const path = "/v1/merchants/{merchant}/second-factor"
	tags := []string{"second-factor"}
	errs := []int{http.StatusConflict, http.StatusUnprocessableEntity, http.StatusNotImplemented}
	register(s, huma.Operation{
		OperationID: "get-second-factor", Method: http.MethodGet, Path: path, Summary: "Retrieve the owner's second factor status", Tags: tags, Errors: errs,
	}, func(ctx context.Context, c *call, _ *OfMerchant) (*bodyOf[types.SecondFactor], error) {
		who, err := s.factorOf(ctx, c)
		if err != nil {
			return nil, err
		}
		return s.factorState(ctx, who)
	})
	register(s, huma.Operation{
		OperationID: "enrol-second-factor", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated,
		Summary: "Generate a secret for the owner's authenticator app", Tags: tags, Errors: errs,
		Description: "The secret is returned only once and becomes active when confirmed with a first code. An existing second factor stays active until then, and replacing it requires one of its codes.",
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Body *types.SecondFactorEnrol
	},
	) (*bodyOf[types.SecondFactorEnrolment], error) {
		who, err := s.codeOf(ctx, c)
		if err != nil {
			return nil, err
		}
		body := cmp.Or(in.Body, &types.SecondFactorEnrol{})
		state, err := s.o.Factors.State(ctx, who)
		if err == nil && !state.Enrolled { // or anybody at an open session could enrol a device, and pass every check with it
			err = s.verifyOwner(ctx, c, body.Verification)
		}
		if err != nil {
			return nil, err
		}
		e, err := s.o.Factors.Begin(ctx, who, body.Current)
		if err != nil {
			return nil, factorProblem(err, s.o.Clock.Now())
		}
		return &bodyOf[types.SecondFactorEnrolment]{types.SecondFactorEnrolment{Secret: e.Secret, URI: e.URI, ExpiresAt: e.Expires.UTC()}}, nil
	})
	register(s, huma.Operation{
		OperationID: "confirm-second-factor", Method: http.MethodPost, Path: path + ":confirm",
		Summary: "Complete enrolment with a first code", Tags: tags, Errors: errs,
	}, func(ctx context.Context, c *call, in *factorCode) (*bodyOf[types.SecondFactor], error) {
		who, err := s.codeOf(ctx, c)
		if err != nil {
			return nil, err
		}
		if err := s.o.Factors.Confirm(ctx, who, in.Body.Code); err != nil {
			return nil, factorProblem(err, s.o.Clock.Now())
		}
		return s.factorState(ctx, who)
	})
	register(s, huma.Operation{
		OperationID: "step-up", Method: http.MethodPost, Path: path + ":step-up",
		Summary: "Exchange a second factor code for a step-up token", Tags: tags, Errors: errs,
		Description: "The new token is valid for at most 10 minutes and never outlives the original token. Revoking the original revokes both.",
	}, s.stepUp)
	register(s, huma.Operation{
		OperationID: "remove-second-factor", Method: http.MethodDelete, Path: path, DefaultStatus: http.StatusNoContent,
		Summary: "Remove an owner's second factor", Tags: tags, Errors: errs,
		Description: "For an owner who has lost the device. No code is required, so verify the owner's identity first.",
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Owner string `query:"owner" maxLength:"128" doc:"Owner account ID. Defaults to the merchant's current owner"`
	},
	) (*struct{}, error) {
		who, err := s.factorOf(ctx, c)
		if err != nil {
			return nil, err
		}
		who.Owner = cmp.Or(in.Owner, who.Owner)
		if err := s.o.Factors.Remove(ctx, who); err != nil {
			return nil, factorProblem(err, s.o.Clock.Now())
		}
		s.o.Log.WarnContext(ctx, "api: second factor removed", "request_id", c.requestID, "merchant", c.merchant, "by", c.principal.Subject)
		return nil, nil
	})
}

type factorCode struct {
	OfMerchant
	Body types.SecondFactorCode
}

// codeOf is factorOf for a request with a code: by a clock that jumped a right one is
// wrong, and would count as a try.
func (s *Server) codeOf(ctx context.Context, c *call) (totp.Account, error) {
	if err := s.o.Jumped(); err != nil {
		return totp.Account{}, err
	}
	return s.factorOf(ctx, c)
}

// factorOf is whose second factor a request is about: the caller's, or that of the
// owner whom a platform acts for or names.
func (s *Server) factorOf(ctx context.Context, c *call) (totp.Account, error) {
	if s.o.Factors == nil {
		return totp.Account{}, newProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "second factors are not configured on this server", "")
	}
	who := totp.Account{Merchant: c.merchant}
	if c.actor.Role == domain.RoleOwner {
		who.Owner = c.actor.ID
	}
	if who.Owner != "" {
		return who, nil
	}
	return who, s.see(ctx, c, func(m *domain.Merchant) { who.Owner = m.Owner.ID })
}

func (s *Server) factorState(ctx context.Context, who totp.Account) (*bodyOf[types.SecondFactor], error) {
	st, err := s.o.Factors.State(ctx, who)
	if err != nil {
		return nil, factorProblem(err, s.o.Clock.Now())
	}
	return &bodyOf[types.SecondFactor]{types.SecondFactor{
		Enrolled: st.Enrolled, Since: moment(st.Since), Pending: st.Pending, Wrong: st.Wrong, LockedUntil: moment(st.LockedUntil),
	}}, nil
}

// stepUp checks a code, and makes a token that says so.
func (s *Server) stepUp(ctx context.Context, c *call, in *factorCode) (*bodyOf[types.SteppedUp], error) {
	if c.principal.Role != domain.RoleOwner {
		return nil, denied(&access.Denial{Status: http.StatusForbidden, Code: access.CodeActorForbidden, Why: "a platform acting for an owner authenticates the owner itself and cannot use the owner's second factor"})
	}
	who, err := s.codeOf(ctx, c)
	if err != nil {
		return nil, err
	}
	if s.o.StepUp == nil {
		return nil, newProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server does not issue tokens", "")
	}
	if err := s.o.Factors.Verify(ctx, who, in.Body.Code); err != nil {
		return nil, factorProblem(err, s.o.Clock.Now())
	}
	token, expires, err := s.o.StepUp(c.principal)
	if err != nil {
		return nil, err
	}
	return &bodyOf[types.SteppedUp]{types.SteppedUp{Token: token, ExpiresAt: expires.UTC()}}, nil
}

// StepUp makes a token for a principal who has just proved a second factor, such as
// identity.Ring.StepUp.
type StepUp func(p identity.Principal) (token string, expires time.Time, err error)

// guardFactors tells by a guard who has a second factor.
type guardFactors struct{ guard *totp.Guard }

func (f guardFactors) Enrolled(ctx context.Context, merchant, account string) (bool, error) {
	st, err := f.guard.State(ctx, totp.Account{Merchant: merchant, Owner: account})
	return st.Enrolled, err
}

// factorProblem makes problems of what a guard says. Whether a code was right is
// told by no fault.
func factorProblem(err error, now time.Time) error {
	if locked, ok := errors.AsType[*totp.LockedError](err); ok {
		p := newProblem(http.StatusUnprocessableEntity, "TOTP_LOCKED", locked.Error(), "wait for the lock to expire; if the device is lost, ask the platform to remove the second factor")
		p.retryAfter = int((locked.Until.Sub(now) + time.Second - 1) / time.Second)
		return p
	}
	return problemFor(err, []errorResponse{
		{totp.ErrMalformed, http.StatusBadRequest, "INVALID_REQUEST", ""},
		{totp.ErrWrong, http.StatusUnprocessableEntity, "TOTP_WRONG", "enter the code that the app currently shows, and check the device's clock"},
		{totp.ErrUsed, http.StatusUnprocessableEntity, "TOTP_USED", "wait for the app to show the next code"},
		{totp.ErrNotEnrolled, http.StatusNotFound, "TOTP_MISSING", "enrol a second factor first"},
		{totp.ErrNotPending, http.StatusNotFound, "TOTP_MISSING", "enrol a second factor first"},
		{totp.ErrEnrolled, http.StatusConflict, "TOTP_EXISTS", "send current_code; if the device is lost, ask the platform to remove the second factor"},
		{totp.ErrFull, http.StatusConflict, "TOTP_FULL", ""},
	})
}
