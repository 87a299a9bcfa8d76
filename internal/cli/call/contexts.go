package call

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Contexts are the servers that this user's verbs may run against.
type Contexts struct {
	Selected string            `json:"selected,omitempty"` // "" is the ledger of this machine
	All      map[string]Server `json:"contexts"`
}

// Server is one server and who the user is there.
type Server struct {
	URL       string `json:"url"`
	Token     string `json:"token,omitempty"`
	TokenFile string `json:"token_file,omitempty"` // read each time, in place of Token
	CAFile    string `json:"ca_file,omitempty"`    // PEM, of those that the system does not know
	Merchant  string `json:"merchant,omitempty"`   // that verbs are about where none is named
	// Proved is a token that says that a second factor was proved, and counts until
	// ProvedUntil.
	Proved      string    `json:"proved_token,omitempty"`
	ProvedUntil time.Time `json:"proved_until,omitzero"`
}

// contextsFile is where they are kept: a secret, since tokens are in it.
func (c *Call) contextsFile() (string, error) {
	folder := c.Env("XDG_CONFIG_HOME")
	if folder == "" || !filepath.IsAbs(folder) {
		home := c.Env("HOME")
		if home == "" {
			var err error
			if folder, err = os.UserConfigDir(); err != nil {
				return "", problem.Usage("cannot find the user configuration directory (%v): set XDG_CONFIG_HOME", err)
			}
		} else {
			folder = filepath.Join(home, ".config")
		}
	}
	return filepath.Join(folder, "amends", "contexts.json"), nil
}

// LoadContexts reads them; a file that is not there holds none.
func (c *Call) LoadContexts() (all Contexts, err error) {
	name, err := c.contextsFile()
	if err != nil {
		return all, err
	}
	b, err := safefile.New(vfs.OS, name).Read()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return all, contextsProblem(name, err)
	}
	return parseContexts(name, b)
}

func parseContexts(name string, b []byte) (all Contexts, err error) {
	if b != nil {
		if err := json.Unmarshal(b, &all); err != nil {
			return all, &problem.Problem{
				Exit: problem.ExitUsage, Code: "CONTEXTS_DAMAGED", Message: fmt.Sprintf("read %s: %v", name, err),
				Why: "this file selects the server that commands run against", Try: "delete the file and add the contexts again; until then, use --home for a local ledger",
			}
		}
	}
	if all.All == nil {
		all.All = map[string]Server{}
	}
	return all, nil
}

// ChangeContexts changes them: the file is replaced as a whole, and is this user's
// alone.
func (c *Call) ChangeContexts(ctx context.Context, change func(*Contexts) error) error {
	name, err := c.contextsFile()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	err = safefile.New(vfs.OS, name).Change(ctx, func(old []byte) ([]byte, error) {
		all, err := parseContexts(name, old)
		if err != nil {
			return nil, err
		}
		if err := change(&all); err != nil {
			return nil, err
		}
		b, err := json.MarshalIndent(all, "", "  ")
		return append(b, '\n'), err
	})
	return contextsProblem(name, err)
}

// contextsProblem makes problems of what is wrong with the file.
func contextsProblem(name string, err error) error {
	if errors.Is(err, safefile.ErrExposed) {
		return &problem.Problem{
			Exit: problem.ExitNotAllowed, Code: "EXPOSED", Message: err.Error(),
			Why: "the file contains access tokens that other users may have read", Try: "chmod 600 " + problem.Quoted(name) + "; then revoke the tokens and add new ones",
		}
	}
	return err
}

// Names are all there are, in order.
func (c Contexts) Names() []string { return slices.Sorted(maps.Keys(c.All)) }

// Named is one of them.
func (c Contexts) Named(name string) (Server, error) {
	s, ok := c.All[name]
	if !ok {
		try := "amends context ls"
		if len(c.All) == 0 {
			try = "amends context add " + problem.Quoted(name) + " --url https://HOST"
		}
		return s, problem.NotFound("context "+name+" not found", try)
	}
	return s, nil
}

// Client makes a client of the server. now is when its tokens are asked for.
func (s Server) Client(o client.Options, now func() time.Time) (*client.Client, error) {
	o.Tokens = client.Token(s.Token)
	if s.TokenFile != "" {
		o.Tokens = client.TokenFile(s.TokenFile)
	}
	if plain := o.Tokens; s.Proved != "" {
		o.Tokens = client.TokenFunc(func(ctx context.Context) (string, error) {
			if now().Before(s.ProvedUntil) {
				return s.Proved, nil
			}
			return plain.Token(ctx)
		})
	}
	if s.CAFile != "" {
		pool, err := certificates(s.CAFile)
		if err != nil {
			return nil, err
		}
		o.TLS = &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	}
	c, err := client.New(s.URL, o)
	if err != nil {
		return nil, &problem.Problem{
			Exit: problem.ExitUsage, Code: "USAGE", Message: err.Error(), Why: "access tokens and SMS codes are sent to this URL",
			Try: "--url https://HOST; plain HTTP is allowed only on loopback, such as http://127.0.0.1:8787",
		}
	}
	return c, nil
}

// certificates are the authorities in a PEM file, and no others.
func certificates(name string) (*x509.CertPool, error) {
	b, err := namedfile.Read(name, namedfile.Small)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, problem.Usage("file %s not found", name)
	}
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(b) {
		return nil, problem.Usage("no certificate found in %s: expected a PEM file that starts with -----BEGIN CERTIFICATE-----", name)
	}
	return pool, nil
}

// chosenServer is the server that a verb runs against in place of a ledger here.
type chosenServer struct {
	Server
	name   string
	client *client.Client
}

const (
	// remoteConnect is how long a verb goes on while nobody answers at the address: a
	// person waits, and a server that is down is not back in a moment.
	remoteConnect = 3 * time.Second
	// remotePatience is how long it goes on where a command may have been taken: its
	// outcome is worth more waiting.
	remotePatience = settleTime
)

// ContextInForce is the name of the context that verbs run against, "" for the ledger
// of this machine, and who says so. What a person typed counts most: --home, then
// --context, then the surroundings, then what was selected.
func (c *Call) ContextInForce() (name, source string, err error) {
	switch {
	case c.Given("home") && c.Given("context") && c.Context != "":
		return "", "", &problem.Problem{
			Exit: problem.ExitUsage, Code: "USAGE", Message: "--home and --context cannot be used together",
			Why: "--home selects a local ledger and --context a remote server", Try: "remove one of the two flags",
		}
	case c.Given("home"):
		return "", "--home", nil
	case c.Given("context"):
		return c.Context, "flag", nil
	case c.Context != "":
		return c.Context, "AMENDS_CONTEXT", nil
	case c.Env("AMENDS_HOME") != "":
		return "", "AMENDS_HOME", nil
	}
	all, err := c.LoadContexts()
	if err != nil || all.Selected == "" {
		return "", "default", err
	}
	return all.Selected, "selected", nil
}

// RunAt makes a server the one that this invocation runs against, and a client of it.
func (c *Call) RunAt(name string, s Server) (*client.Client, error) {
	patience := remotePatience
	if c.Timeout > 0 {
		patience = c.Timeout
	}
	to, err := s.Client(client.Options{
		Language: c.Language, UserAgent: "amends/" + c.Build().Version, Patience: patience, ConnectPatience: min(remoteConnect, patience),
	}, c.Now)
	if err == nil {
		c.server = &chosenServer{Server: s, name: name, client: to}
	}
	return to, err
}

// AtServer tells whether this runs against a server, in place of a ledger here.
func (c *Call) AtServer() bool { return c.server != nil }

// Located says on which server a problem came up, if it was one.
func (c *Call) Located(p *problem.Problem) *problem.Problem {
	if c.server == nil {
		return p
	}
	where := *p
	where.Context = fmt.Sprintf("%s (%s)", c.server.name, c.server.URL)
	return &where
}
