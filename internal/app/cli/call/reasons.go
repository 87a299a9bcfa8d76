package call

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// noteAllowedReasons adds the policy's reasons to a refusal that results from a mistyped --reason.
// If the policy cannot be read or has no list, the refusal stays as it is.
func (s *Session) noteAllowedReasons(ctx context.Context, err error) error {
	p := *problem.Of(err)
	i := slices.IndexFunc(p.Failures, func(f problem.Failure) bool { return f.Rule == string(domain.RuleReasonNotAllowed) })
	if i < 0 || s.Profile == nil {
		return err
	}
	var policy domain.Policy
	version, readErr := s.Policy(ctx, cmp.Or(s.Profile.DecidingPolicy, s.Profile.Profile.Policy))
	if readErr != nil || json.Unmarshal(version.Policy, &policy) != nil {
		return err
	}
	allowed := slices.DeleteFunc(policy.ReasonsAllowed, func(r string) bool { return slices.Contains(policy.ReasonsDenied, r) })
	if len(allowed) == 0 {
		return err
	}
	p.Failures[i] = p.Failures[i].Line(s.Call.Words.Say("refused.reasons", "reasons", problem.OneLine(strings.Join(allowed, ", "))))
	return &p
}
