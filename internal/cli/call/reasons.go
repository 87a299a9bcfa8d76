package call

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/problem"
)

// noteAllowedReasons adds the policy's reasons to a refusal that results from a mistyped --reason.
// If the policy cannot be read or has no list, the refusal stays as it is.
func (s *Session) noteAllowedReasons(ctx context.Context, err error) error {
	p := *problem.Of(err)
	i := slices.IndexFunc(p.Failures, func(f problem.Failure) bool { return f.Rule == string(domain.RuleReasonNotAllowed) })
	if i < 0 || s.Profile == nil {
		return err
	}
	version, notRetrieved := s.Policy(ctx, s.Profile.Profile.Policy)
	limits, unreadable := policy.ReadJSON(version.Policy)
	if notRetrieved != nil || unreadable != nil {
		return err
	}
	allowed := slices.DeleteFunc(limits.ReasonsAllowed, func(r string) bool { return slices.Contains(limits.ReasonsDenied, r) })
	if len(allowed) == 0 {
		return err
	}
	p.Failures[i] = p.Failures[i].Line(s.Call.Words.Say("refused.reasons", "reasons", problem.OneLine(strings.Join(allowed, ", "))))
	return &p
}
