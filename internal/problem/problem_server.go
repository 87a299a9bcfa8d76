package problem

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"

	"github.com/amends-ledger/amends/client"
)

// serverProblem makes a problem of what a server said, or did not say; nil for any
// other error.
func serverProblem(err error) *Problem {
	var unknown *client.OutcomeUnknown
	var away *client.Unavailable
	var redirected *client.Redirected
	var said *client.Problem
	var certificate *tls.CertificateVerificationError
	switch {
	case errors.As(err, &unknown):
		return &Problem{
			Exit: ExitUnknown, Code: "OUTCOME_UNKNOWN", Message: unknown.Error(), Key: unknown.Key,
			Why: "the server may have executed the command; a new idempotency key could execute it twice",
			Try: "rerun the command with --idempotency-key " + unknown.Key,
		}
	case errors.As(err, &away):
		p := &Problem{
			Exit: ExitUnavailable, Code: "SERVER_UNAVAILABLE", Message: fmt.Sprintf("%s: %v; attempts: %d", away.Operation, away.Err, away.Tries),
			Why: "the command was not executed", Try: "rerun the command when the server is available",
		}
		if errors.As(err, &said) {
			p.Code = said.Code
		}
		if p.Code == "REPLACED" { // it will not become available
			p.Try = "run the command on the server that took over"
		}
		return p
	case errors.As(err, &redirected):
		return &Problem{
			Exit: ExitUsage, Code: "REDIRECTED", Message: err.Error(), Why: "redirects are not followed, so that the token goes only to its own server",
			Try: "amends context add with the new --url, if you trust it",
		}
	case errors.As(err, &said):
		return ProblemSaid(said)
	case errors.As(err, &certificate):
		return &Problem{
			Exit: ExitNotAllowed, Code: "CERTIFICATE", Message: err.Error(), Why: "the server's certificate could not be verified, so the token was not sent",
			Try: "amends context add --replace with --ca FILE, if the server uses a private CA",
		}
	case errors.Is(err, client.ErrInvalid):
		return &Problem{Exit: ExitUsage, Code: "USAGE", Message: err.Error(), Try: AskHelp}
	case errors.Is(err, client.ErrTooLarge):
		return &Problem{Exit: ExitFault, Code: "ANSWER_TOO_LARGE", Message: err.Error()}
	}
	return nil
}

// exits are the exit codes of answers by their status. They are those that the same
// answer has on a ledger here.
var exits = map[int]int{
	http.StatusBadRequest: ExitUsage, http.StatusRequestEntityTooLarge: ExitUsage, http.StatusUnsupportedMediaType: ExitUsage,
	http.StatusUnauthorized: ExitNotAllowed, http.StatusForbidden: ExitNotAllowed, http.StatusNotFound: ExitNotFound, http.StatusGone: ExitNotFound,
	http.StatusConflict: ExitConflict, http.StatusUnprocessableEntity: ExitRefused, http.StatusTooManyRequests: ExitUnavailable,
	http.StatusServiceUnavailable: ExitUnavailable, http.StatusInsufficientStorage: ExitUnavailable,
}

// ProblemSaid is a problem of the server as people meet it here.
func ProblemSaid(said *client.Problem) *Problem {
	p := &Problem{Code: said.Code, Message: said.Detail, Why: said.Why, Try: said.Hint, Common: said.LastCommonPosition}
	if p.Message == "" {
		p.Message = said.Title
	}
	var known bool
	if p.Exit, known = exits[said.Status]; !known {
		p.Exit = ExitFault
	}
	for _, m := range said.Errors {
		line := m.Message
		if m.Location != "" {
			line = m.Location + ": " + line
		}
		p.Mistakes = append(p.Mistakes, line)
	}
	switch {
	case len(said.Failures) > 0: // a rule said no, whatever its status over HTTP is
		p.Exit = ExitRefused
	case said.Code == "LOG_CORRUPT", said.Code == "IDENTITY_LOST":
		p.Exit = ExitIntegrity
	case said.Code == "IDEMPOTENCY_KEY_REUSED":
		p.Exit, p.Why = ExitConflict, "an idempotency key is permanently bound to its first request"
	case said.Status == http.StatusUnauthorized:
		p.Try = "run amends token issue on the server, then amends context add --replace here"
	case said.Code == "ACTOR_FORBIDDEN":
		p.Try = "omit --as: the token identifies you, and only a platform token can act as an owner or agent"
	case said.Code == "SECOND_FACTOR_NEEDED":
		p.Try = "amends context step-up, with the code from your authenticator app"
	}
	return p
}
