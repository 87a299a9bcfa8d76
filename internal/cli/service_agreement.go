package cli

import (
	"cmp"
	"context"
	"fmt"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/problem"
)

// currentAgreement is the version that the policy of the session's merchant asks for.
func currentAgreement(ctx context.Context, s *call.Session) (string, error) {
	published, err := s.Policy(ctx, s.Profile.Profile.Policy)
	if client.IsNotFound(err) { // opening the service publishes the built-in policy
		return domain.DefaultAgreement, nil
	}
	if err != nil {
		return "", err
	}
	p, err := policy.ReadJSON(published.Policy)
	return cmp.Or(p.AgreementVersion, domain.DefaultAgreement), err
}

// agreementMissing returns the usage error of service open without --agreement.
func agreementMissing(ctx context.Context, s *call.Session) error {
	version, err := currentAgreement(ctx, s)
	if err != nil {
		return err
	}
	p := problem.Of(problem.Usage("--agreement is required: once the owner has read and accepts version %s, pass --agreement %[1]s", version))
	p.Try = s.Call.Hint("service open --show-agreement")
	return p
}

// printAgreement prints the text of a version, or of the current one if version is "".
func printAgreement(ctx context.Context, s *call.Session, version string) (err error) {
	if version == "" {
		if version, err = currentAgreement(ctx, s); err != nil {
			return err
		}
	}
	text, err := s.Agreement(ctx, version)
	if err != nil {
		return err
	}
	if a := s.Call; a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(text)
	}
	_, err = fmt.Fprint(s.Call.Out, text.Text)
	return err
}
