package cli

import (
	"bufio"
	"errors"
	"io"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
)

// askToken takes a token from the surroundings, else from the input, where no list of
// processes shows it.
func (a *app) askToken() (string, error) {
	if token := strings.TrimSpace(a.Env(settings.TokenEnv)); token != "" {
		return token, checkToken(token)
	}
	if print.IsTerminal(a.In) {
		a.Note("%s", a.Words.Say("token.ask"))
	}
	line, err := bufio.NewReader(io.LimitReader(a.In, maxTokenLine)).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return "", err
	}
	token := strings.TrimSpace(line)
	if token == "" {
		return "", &problem.Problem{
			Exit: problem.ExitUsage, Code: "USAGE", Message: "no access token given",
			Why: "the server authenticates every request", Try: "pass --token-file FILE, pipe the token to standard input, or set " + settings.TokenEnv + "; create a token with amends token issue on the server",
		}
	}
	return token, checkToken(token)
}

// maxTokenLine bounds the line that a token is read from.
const maxTokenLine = 16 << 10

// checkToken notices what can't be a token; nothing of it is told.
func checkToken(token string) error {
	if strings.IndexFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }) >= 0 {
		return problem.Usage("invalid access token: expected printable ASCII characters without spaces")
	}
	return nil
}

func (a *app) contextCommand() *cobra.Command {
	cmd := call.Group("context", "Manage connections to remote servers",
		a.contextAdd(), a.contextList(), a.contextShow(), a.contextSelect(), a.contextRemove(), a.contextStepUp())
	cmd.Long = "Manage connections to remote servers. A context is a server URL and an access token. While a context\n" +
		"is selected, or named with --context, everyday commands run against that server with the same\n" +
		"output, exit codes and languages. --home overrides the selected context and uses a local ledger.\n" +
		"Contexts are stored in your user configuration directory, readable only by you."
	return cmd
}

// contextFacts is a context as scripts read it. Its token is never told.
type contextFacts struct {
	Name     string `json:"name" col:"name,after=selected"`
	Selected bool   `json:"selected" col:"selected,yesno"`
	URL      string `json:"url" col:"server"`
	Merchant string `json:"merchant" col:"merchant"`
	Token    string `json:"token" col:"token"` // stored, or the file it is read from
	CAFile   string `json:"ca_file" col:"CA file,wide"`
}

func factsOfContext(name string, s call.Server, selected string) contextFacts {
	token := s.TokenFile
	if token == "" {
		token = "stored"
	}
	return contextFacts{name, name == selected, s.URL, s.Merchant, token, s.CAFile}
}

func (a *app) contextAdd() *cobra.Command {
	var s call.Server
	var replace, choose bool
	cmd := &cobra.Command{
		Use: "add NAME", Short: "Add a remote server and its access token", Args: cobra.ExactArgs(1),
		Long: "Add a remote server and its access token. The token is read from standard input or from\n" + settings.TokenEnv + " and stored. With --token-file it is not stored, and the file is read on every use.\n" +
			"--merchant sets the default merchant. The server is not contacted: test the connection with\n" +
			"amends service status.",
	}
	f := cmd.Flags()
	f.StringVar(&s.URL, "url", "", "server `URL`, such as https://ledger.example")
	f.StringVar(&s.TokenFile, "token-file", "", "`file` that contains the access token")
	f.StringVar(&s.CAFile, "ca", "", "PEM `file` with the server's CA certificate, if the system does not trust it")
	f.BoolVar(&replace, "replace", false, "replace an existing context with this name")
	f.BoolVar(&choose, "select", false, "also select the new context")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		name := args[0]
		if err := checkContextName(name); err != nil {
			return err
		}
		if s.URL == "" {
			return problem.Usage("--url is required")
		}
		if a.Given("merchant") {
			s.Merchant = a.Merchant
		}
		for _, file := range []*string{&s.TokenFile, &s.CAFile} {
			if *file != "" {
				if *file, err = filepath.Abs(*file); err != nil {
					return err
				}
			}
		}
		if _, err := s.Client(client.Options{}, a.Now); err != nil { // the address and the certificate
			return err
		}
		if s.TokenFile != "" {
			if _, err := client.TokenFile(s.TokenFile).Token(cmd.Context()); err != nil {
				return problem.Usage("--token-file: %v", err)
			}
		} else if s.Token, err = a.askToken(); err != nil {
			return err
		}
		if err := a.ChangeContexts(cmd.Context(), func(c *call.Contexts) error {
			if _, there := c.All[name]; there && !replace {
				return &problem.Problem{
					Exit: problem.ExitConflict, Code: "CONTEXT_EXISTS", Message: "context " + name + " already exists",
					Try: "choose another name, or add --replace",
				}
			}
			if c.All[name] = s; choose {
				c.Selected = name
			}
			return nil
		}); err != nil {
			return err
		}
		if !choose {
			a.Note("%s", a.Words.Say("context.next", "name", problem.Quoted(name)))
		}
		return a.Facts(factsOfContext(name, s, map[bool]string{true: name}[choose]))
	}
	return cmd
}

// checkContextName takes names that stand for themselves on a command line.
func checkContextName(name string) error {
	const most = 64 // more is no name
	if name == "" || len(name) > most || strings.HasPrefix(name, "-") || problem.Quoted(name) != name || strings.Contains(name, "/") {
		return problem.Usage("invalid context name %q: use letters, digits, - _ and . (at most %d bytes)", name, most)
	}
	return nil
}

func (a *app) contextList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List contexts", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			c, err := a.LoadContexts()
			if err != nil {
				return err
			}
			var all []contextFacts
			for _, name := range c.Names() {
				all = append(all, factsOfContext(name, c.All[name], c.Selected))
			}
			return print.Listing[contextFacts]{Name: "contexts", Rows: print.Each(all), Empty: a.Words.Say("none.contexts")}.Show(&a.Printer)
		},
	}
}

func (a *app) contextShow() *cobra.Command {
	return &cobra.Command{
		Use: "show [NAME]", Short: "Show a context (the selected one by default)", Args: cobra.MaximumNArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			c, err := a.LoadContexts()
			if err != nil {
				return err
			}
			name := c.Selected
			if len(args) == 1 {
				name = args[0]
			}
			if name == "" {
				return problem.NotFound("no context is selected: commands use the local ledger", "amends context ls")
			}
			s, err := c.Named(name)
			if err != nil {
				return err
			}
			return a.Facts(factsOfContext(name, s, c.Selected))
		},
	}
}

func (a *app) contextSelect() *cobra.Command {
	var local bool
	cmd := &cobra.Command{
		Use: "select [NAME]", Short: "Select the context that commands run against", Args: cobra.MaximumNArgs(1),
	}
	cmd.Flags().BoolVar(&local, "local", false, "use the local ledger instead of a remote server")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if local == (len(args) == 1) {
			return problem.Usage("give either a context name or --local")
		}
		said, name := a.Words.Say("context.local"), ""
		err := a.ChangeContexts(cmd.Context(), func(c *call.Contexts) error {
			if !local {
				s, err := c.Named(args[0])
				if err != nil {
					return err
				}
				name = args[0]
				said = a.Words.Say("context.selected", "name", name, "url", s.URL)
			}
			c.Selected = name
			return nil
		})
		if err != nil {
			return err
		}
		return a.Done("%s", said)
	}
	return cmd
}

func (a *app) contextRemove() *cobra.Command {
	return &cobra.Command{
		Use: "rm NAME", Short: "Remove a context and its stored token", Args: cobra.ExactArgs(1),
		Long: "Remove a context and its stored token. The token remains valid until you run amends token revoke on\n" +
			"the server.",
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := a.ChangeContexts(cmd.Context(), func(c *call.Contexts) error {
				if _, err := c.Named(args[0]); err != nil {
					return err
				}
				delete(c.All, args[0])
				if c.Selected == args[0] {
					c.Selected = ""
				}
				return nil
			}); err != nil {
				return err
			}
			return a.Done("%s", a.Words.Say("context.removed", "name", args[0]))
		},
	}
}
