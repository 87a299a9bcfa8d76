package route

import (
	"context"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/ledger"
)

// Values of Call.Interface.
const (
	fromConsole = "console"
	fromAPI     = "api"
	fromCLI     = "cli"
)

// interfaceOf names the interface that a request came through. Only the console's own transport
// counts as the console; over the network, the CLI is whatever says that it is.
func interfaceOf(r *http.Request) string {
	switch agent := r.UserAgent(); {
	case agent == "amends-console" && inprocess.Carried(r):
		return fromConsole
	case strings.HasPrefix(agent, "amends/"):
		return fromCLI
	}
	return fromAPI
}

// WithPerson names the caller for methods of the ledger that take no Request.
func (c *Call) WithPerson(ctx context.Context) context.Context {
	return ledger.WithPerson(ctx, c.Principal.Person, c.Principal.Credential)
}

// FromConsole reports whether a page of the console or the panel makes the call.
func (c *Call) FromConsole() bool { return c.Interface == fromConsole }

// FromProgram reports whether hints should name requests and fields. The CLI prints command lines,
// and the console turns those into links.
func (c *Call) FromProgram() bool { return c.Interface == fromAPI }
