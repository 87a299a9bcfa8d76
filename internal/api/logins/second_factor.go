package logins

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/totp"
)

// factorRoutes are an owner's second factor: codes of an authenticator app.
func (s *Handlers) factorRoutes() {
	const path = "/v1/merchants/{merchant}/second-factor"
	tags := []string{"second-factor"}
	errs := []int{http.StatusConflict, http.StatusUnprocessableEntity, http.StatusNotImplemented}
	route.Add(s.router, huma.Operation{
		OperationID: "get-second-factor", Method: http.MethodGet, Path: path, Summary: "Retrieve the owner's second factor status", Tags: tags, Errors: errs,
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.SecondFactor], error) {
		who, err := s.factorOf(ctx, c)
		if err != nil {
			return nil, err
		}
		return s.factorState(ctx, who)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "enrol-second-factor", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated,
		Summary: "Generate a secret for the owner's authenticator app", Tags: tags, Errors: errs,
		Description: "The secret is returned only once and becomes active when confirmed with a first code. An existing second factor stays active until then, and replacing it requires one of its codes.",
	}, func(ctx context.Context, c *route.Call, in *route.BodyInput[*types.SecondFactorEnrol]) (*route.Body[types.SecondFactorEnrolment], error) {
		who, err := s.codeOf(ctx, c)
		if err != nil {
			return nil, err
		}
		body := cmp.Or(in.Body, &types.SecondFactorEnrol{})
		state, err := s.Factors.State(ctx, who)
		if err == nil && !state.Enrolled { // or anybody at an open session could enrol a device, and pass every check with it
			err = s.VerifyOwner(ctx, c, body.Verification)
		}
		if err != nil {
			return nil, err
		}
		e, err := s.Factors.Begin(ctx, who, body.Current)
		if err != nil {
			return nil, factorProblem(err, s.Clock.Now())
		}
		if err := s.record(ctx, c, factorChange(domain.AccessFactorStarted, who)); err != nil {
			return nil, err // nobody learns the secret
		}
		return route.OK(types.SecondFactorEnrolment{Secret: e.Secret, URI: e.URI, ExpiresAt: e.Expires.UTC()}), nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "confirm-second-factor", Method: http.MethodPost, Path: path + ":confirm",
		Summary: "Complete enrolment with a first code", Tags: tags, Errors: errs,
	}, func(ctx context.Context, c *route.Call, in *route.BodyInput[types.SecondFactorCode]) (*route.Body[types.SecondFactor], error) {
		who, err := s.codeOf(ctx, c)
		if err != nil {
			return nil, err
		}
		if err := s.Factors.Confirm(ctx, who, in.Body.Code); err != nil {
			return nil, factorProblem(err, s.Clock.Now())
		}
		s.recordDone(ctx, c, factorChange(domain.AccessFactorEnrolled, who))
		return s.factorState(ctx, who)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "step-up", Method: http.MethodPost, Path: path + ":step-up",
		Summary: "Exchange a second factor code for a step-up token", Tags: tags, Errors: errs,
		Description: "The new token is valid for at most 10 minutes and never outlives the original token. Revoking the original revokes both.",
	}, s.stepUp)
	route.Add(s.router, huma.Operation{
		OperationID: "remove-second-factor", Method: http.MethodDelete, Path: path, DefaultStatus: http.StatusNoContent,
		Summary: "Remove an owner's second factor", Tags: tags, Errors: errs,
		Description: "For an owner who has lost the device. No code is required, so verify the owner's identity first.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		Owner string `query:"owner" maxLength:"128" doc:"Owner account ID. Defaults to the merchant's current owner"`
	},
	) (*struct{}, error) {
		who, err := s.factorOf(ctx, c)
		if err != nil {
			return nil, err
		}
		who.Owner = cmp.Or(in.Owner, who.Owner)
		// Without the factor a password is enough, so this is a grant. A lost factor has no state.
		if state, err := s.Factors.State(ctx, who); err != nil || state.Enrolled || state.Pending {
			if err := s.record(ctx, c, factorChange(domain.AccessFactorRemoved, who)); err != nil {
				return nil, err
			}
		}
		if err := s.Factors.Remove(ctx, who); err != nil {
			return nil, factorProblem(err, s.Clock.Now())
		}
		s.Log.WarnContext(ctx, "api: second factor removed", "request_id", c.RequestID, "merchant", c.Merchant, "by", c.Principal.Subject)
		return nil, nil
	})
}

func factorChange(action domain.AccessAction, who totp.Account) domain.RecordAccess {
	return domain.RecordAccess{Action: action, Role: domain.RoleOwner, Merchant: who.Merchant, Account: who.Owner}
}

// codeOf is factorOf for a request with a code: by a clock that jumped a right one is
// wrong, and would count as a try.
func (s *Handlers) codeOf(ctx context.Context, c *route.Call) (totp.Account, error) {
	if err := s.router.Jumped(); err != nil {
		return totp.Account{}, err
	}
	return s.factorOf(ctx, c)
}

// factorOf is whose second factor a request is about: the caller's, or that of the
// owner whom a platform acts for or names.
func (s *Handlers) factorOf(ctx context.Context, c *route.Call) (totp.Account, error) {
	if s.Factors == nil {
		return totp.Account{}, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "second factors are not configured on this server", "")
	}
	if c.Principal.Role == domain.RoleOwner {
		return s.FactorAccount(ctx, c.Principal)
	}
	who := totp.Account{Merchant: c.Merchant}
	if c.Actor.Role == domain.RoleOwner {
		who.Owner = c.Actor.ID
	}
	if who.Owner != "" {
		return who, nil
	}
	return who, s.View(ctx, c, func(m *domain.Merchant) { who.Owner = m.Owner.ID })
}

func (s *Handlers) factorState(ctx context.Context, who totp.Account) (*route.Body[types.SecondFactor], error) {
	st, err := s.Factors.State(ctx, who)
	if err != nil {
		return nil, factorProblem(err, s.Clock.Now())
	}
	return route.OK(types.SecondFactor{
		Enrolled: st.Enrolled, Since: route.OptionalTime(st.Since), Pending: st.Pending, Wrong: st.Wrong, LockedUntil: route.OptionalTime(st.LockedUntil),
	}), nil
}

// stepUp checks a code, and makes a token that says so.
func (s *Handlers) stepUp(ctx context.Context, c *route.Call, in *route.BodyInput[types.SecondFactorCode]) (*route.Body[types.SteppedUp], error) {
	if c.Principal.Role != domain.RoleOwner {
		return nil, route.Denied(&access.Denial{Status: http.StatusForbidden, Code: access.CodeActorForbidden, Why: "a platform acting for an owner authenticates the owner itself and cannot use the owner's second factor"})
	}
	who, err := s.codeOf(ctx, c)
	if err != nil {
		return nil, err
	}
	if s.StepUp == nil {
		return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server does not issue tokens", "")
	}
	if err := s.Factors.Verify(ctx, who, in.Body.Code); err != nil {
		return nil, factorProblem(err, s.Clock.Now())
	}
	token, expires, err := s.StepUp(c.Principal)
	if err != nil {
		return nil, err
	}
	return route.OK(types.SteppedUp{Token: token, ExpiresAt: expires.UTC()}), nil
}

// factorProblem makes problems of what a guard says. Whether a code was right is
// told by no fault.
func factorProblem(err error, now time.Time) error {
	if locked, ok := errors.AsType[*totp.LockedError](err); ok {
		p := route.NewProblem(http.StatusUnprocessableEntity, "TOTP_LOCKED", locked.Error(), "wait for the lock to expire; if the device is lost, ask the platform to remove the second factor")
		p.RetryAfter = int((locked.Until.Sub(now) + time.Second - 1) / time.Second)
		return p
	}
	return route.ProblemFor(err, []route.ErrorResponse{
		route.On(totp.ErrMalformed, http.StatusBadRequest, "INVALID_REQUEST", ""),
		route.On(totp.ErrWrong, http.StatusUnprocessableEntity, "TOTP_WRONG", "enter the code that the app currently shows, and check the device's clock"),
		route.On(totp.ErrUsed, http.StatusUnprocessableEntity, "TOTP_USED", "wait for the app to show the next code"),
		route.On(totp.ErrNotEnrolled, http.StatusNotFound, "TOTP_MISSING", "enrol a second factor first"),
		route.On(totp.ErrNotPending, http.StatusNotFound, "TOTP_MISSING", "enrol a second factor first"),
		route.On(totp.ErrEnrolled, http.StatusConflict, "TOTP_EXISTS", "send current_code; if the device is lost, ask the platform to remove the second factor"),
		route.On(totp.ErrFull, http.StatusConflict, "TOTP_FULL", ""),
	})
}
