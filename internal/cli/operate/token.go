package operate

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// The files below are the API's, and no part of the ledger: verbs on them work
// while another process serves, which sees a change within a second.

// openRing opens the built-in issuer of the ledger in the home folder.
func (a *App) openRing(ctx context.Context) (*identity.Ring, error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return nil, err
	}
	return datadir.Home(folder).OpenRing(ctx, a.Clock)
}

// TokenCommand gives and takes access to the API.
func (a *App) TokenCommand() *cobra.Command {
	return call.Group("token", "Manage API access tokens and their signing keys",
		a.tokenIssue(), a.tokenList(), a.tokenCheck(), a.tokenRevoke(),
		call.Group("keys", "Manage token signing keys", a.keysList(), a.keysRotate(), a.keysRevoke()))
}

// issuedToken is a new token, as scripts read it.
type issuedToken struct {
	Token string `json:"token"`
	tokenFacts
}

// tokenFacts is what is known of a token.
type tokenFacts struct {
	ID       string `json:"id" col:"token"`
	Role     string `json:"role" col:"role"`
	Subject  string `json:"subject" col:"subject"`
	Merchant string `json:"merchant" col:"merchant"`
	Issued   string `json:"issued_at" col:"issued,wide"`
	Expires  string `json:"expires_at" col:"expires"`
	Key      string `json:"key,omitempty" col:"key,wide"`
	State    string `json:"state" col:"state"`

	Abilities string `json:"abilities,omitempty" col:"abilities"`
}

func factsOfToken(t identity.Issued, state string) tokenFacts {
	facts := tokenFacts{t.ID, string(t.Role), t.Subject, t.Merchant, print.Moment(t.Issued), print.Moment(t.Expires), t.Key, state, string(t.Abilities())}
	if facts.Abilities != "" {
		facts.Key = "" // an API key is not signed
	}
	return facts
}

func tokenChange(action domain.AccessAction, t identity.Issued) types.AccessRecord {
	return types.AccessRecord{Action: string(action), Role: string(t.Role), Merchant: t.Merchant, Account: t.Subject, ID: t.ID}
}

func (a *App) tokenIssue() *cobra.Command {
	var g identity.Grant
	var role, can string
	cmd := &cobra.Command{
		Use: "issue", Short: "Issue an access token", Args: cobra.NoArgs,
		Long: "Issue an access token and print it. The token is not stored; if you lose it, issue a new one. It\n" +
			"carries a role and, for owners and agents, a merchant. An agent's permissions and quota are still\n" +
			"checked on every request. With several merchants, other roles need --merchant ID, or --merchant -\n" +
			"for all; --role platform also says all. Removing an agent or changing a phone revokes that account's tokens.\n\n" +
			"For a program, pass --can. The token is then an API key: it can do only what its abilities include,\n" +
			"its role is platform unless you pass --role, and it lasts until it is revoked unless you pass --ttl.\n" +
			"The ability record-top-ups cannot be combined with another.",
	}
	f := cmd.Flags()
	f.StringVar(&role, "role", "", "`role`: platform, owner, agent, auditor, viewer (a read-only auditor), finance or processor")
	f.StringVar(&g.Subject, "subject", "", "account `id`: the owner's or agent's ID, or any name for other roles")
	f.StringVar(&can, "can", "", "comma-separated `abilities` of an API key: "+strings.Join(access.AbilityNames(), ", "))
	f.DurationVar(&g.TTL, "ttl", identity.DefaultTTL, "token lifetime as a `duration`, at most "+shortDuration(identity.MaxTTL))
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		ctx, cancel := a.Bounded(cmd.Context())
		defer cancel()
		saysAll := role == string(domain.RolePlatform) || can == "read-metrics" // the metrics are the whole ledger's
		if can != "" {
			role = cmp.Or(role, string(domain.RolePlatform))
			if !f.Changed("ttl") {
				g.TTL = 0
			}
		}
		g.Role, g.Merchant = domain.Role(role), a.Merchant
		within := g.Role == domain.RoleOwner || g.Role == domain.RoleAgent
		switch {
		case can == "" && f.Changed("can"): // an unset variable in a script must not yield a full token
			return problem.Usage("--can needs at least one ability")
		case role == "" || g.Subject == "":
			return call.Required(cmd, "role", "subject")
		case within && (g.Merchant == "" || g.Merchant == call.AllMerchants):
			return problem.Usage("--merchant is required for the role %s", role)
		}
		var err error
		if g.Abilities, err = access.ParseAbilities(g.Role, can); err != nil {
			return problem.Usage("--can: %v", err)
		}
		if !within {
			if g.Merchant, err = a.Granted(ctx, saysAll, a.HomeHasSeveral); err != nil {
				return err
			}
		}
		ring, err := a.openRing(ctx)
		if err != nil {
			return err
		}
		g.Credential = domain.Credential{Kind: domain.CredentialToken, Person: domain.PersonOperator, By: domain.Actor{Role: domain.RolePlatform}}.String()
		token, issued, err := ring.Issue(ctx, g)
		if err != nil {
			return err
		}
		if err := a.record(ctx, tokenChange(domain.AccessTokenIssued, issued)); err != nil {
			_, _ = ring.RevokeToken(context.WithoutCancel(ctx), issued.ID) // only tidies the list: nobody has the token
			return err
		}
		if g.Role == domain.RoleAgent || g.Merchant != "" && can != "" {
			defer a.warnOfUnknownID(ctx, g)
		}
		if a.Format != print.AsTable {
			return a.Facts(issuedToken{token, factsOfToken(issued, "live")})
		}
		fmt.Fprintln(a.Out, token)
		until := print.Moment(issued.Expires)
		if issued.Expires.Equal(identity.Never) {
			until = "revoked"
		}
		a.Note("issued token %s for %s%s, valid until %s; revoke it with: amends token revoke %s", issued.ID,
			domain.Actor{Role: g.Role, ID: problem.OneLine(g.Subject)}, inMerchant(g.Merchant), until, issued.ID)
		return nil
	}
	return cmd
}

// agentLookupTimeout keeps token issue quick on a ledger that is busy or slow to open.
const agentLookupTimeout = 5 * time.Second

// warnOfUnknownID warns of a mistyped ID. It is no error, because scripts issue tokens before
// they add the agent, and it is silent if the ledger cannot be read.
func (a *App) warnOfUnknownID(ctx context.Context, g identity.Grant) {
	ctx, cancel := context.WithTimeout(ctx, agentLookupTimeout)
	defer cancel()
	_ = a.Dial(ctx, call.Needs{}, func(ctx context.Context, s *call.Session) error {
		all, err := s.Merchant(g.Merchant).Agents(ctx)
		if g.Role != domain.RoleAgent {
			if client.IsNotFound(err) {
				a.Note("warning: there is no merchant %s; check the ID with amends merchant ls", problem.OneLine(g.Merchant))
			}
		} else if (err == nil || client.IsNotFound(err)) && !slices.ContainsFunc(all.Agents, func(agent types.Agent) bool { return agent.ID == g.Subject }) {
			a.Note("warning: there is no agent %s%s; check the ID, or add the agent and issue a new token", problem.OneLine(g.Subject), inMerchant(g.Merchant))
		}
		return nil
	})
}

func inMerchant(merchant string) string {
	if merchant == "" {
		return ""
	}
	return " in merchant " + problem.OneLine(merchant)
}

// shortDuration writes whole hours without zeros behind them.
func shortDuration(d time.Duration) string { return strings.TrimSuffix(d.String(), "0m0s") }

func (a *App) tokenList() *cobra.Command {
	var all bool
	cmd := &cobra.Command{Use: "ls", Short: "List active tokens", Args: cobra.NoArgs}
	cmd.Flags().BoolVar(&all, "all", false, "include expired and revoked tokens that are still on record")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		ring, err := a.openRing(cmd.Context())
		if err != nil {
			return err
		}
		tokens, err := ring.Tokens()
		if err != nil {
			return err
		}
		var rows []tokenFacts
		for _, t := range tokens {
			reaches := a.Merchant == "" || a.Merchant == call.AllMerchants || t.Merchant == "" || t.Merchant == a.Merchant
			if reaches && (all || t.State == "live") {
				rows = append(rows, factsOfToken(t.Issued, t.State))
			}
		}
		return print.Listing[tokenFacts]{Name: "tokens", Rows: print.Each(rows), Empty: "no tokens"}.Show(&a.Printer)
	}
	return cmd
}

func (a *App) tokenCheck() *cobra.Command {
	return &cobra.Command{
		Use: "check FILE", Short: "Validate a token and show its identity", Args: cobra.ExactArgs(1),
		Long: "Validate the token in FILE, or on standard input if FILE is -, and show its identity or why it is\n" +
			"rejected. The API never gives callers that reason. Only tokens signed with this ledger's own keys\n" +
			"can be checked.",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			ring, err := a.openRing(ctx)
			if err != nil {
				return err
			}
			token, err := a.tokenFrom(args[0])
			if err != nil {
				return err
			}
			v, err := identity.NewVerifier(identity.Options{Ring: ring, Clock: a.Clock})
			if err != nil {
				return err
			}
			p, err := v.Verify(ctx, token)
			var no *identity.Refusal
			if errors.As(err, &no) {
				return &problem.Problem{Exit: problem.ExitNotAllowed, Code: "TOKEN_" + strings.ToUpper(string(no.Kind)), Message: "the token was rejected", Why: problem.OneLine(no.Detail)}
			}
			return a.Facts(tokenFacts{p.TokenID, string(p.Role), p.Subject, p.Merchant, print.Moment(p.IssuedAt), print.Moment(p.ExpiresAt), "", "live", string(p.Abilities)})
		},
	}
}

// tokenFrom reads a token out of a file: as an argument it would be in the shell's
// history and in everybody's list of processes.
func (a *App) tokenFrom(name string) (string, error) {
	in := a.In
	if name != "-" {
		f, err := namedfile.Open(name)
		if err != nil {
			return "", problem.Usage("%v", err)
		}
		defer f.Close()
		in = f
	}
	b, err := io.ReadAll(io.LimitReader(in, 2*identity.MaxTokenBytes))
	return strings.TrimSpace(string(b)), err
}

func (a *App) tokenRevoke() *cobra.Command {
	var subject string
	var whole bool
	cmd := &cobra.Command{
		Use: "revoke [TOKEN…]", Short: "Revoke tokens by ID, account or merchant",
		Long: "Revoke tokens by ID. With --subject, revoke all tokens issued to an account so far, in one merchant\n" +
			"if you pass --merchant. With --whole-merchant, revoke all of a merchant's tokens. Tokens from\n" +
			"identity providers can also be revoked; their ID is the jti claim. A running server applies the\n" +
			"change within a second.",
	}
	f := cmd.Flags()
	f.StringVar(&subject, "subject", "", "revoke all tokens of this account `id`")
	f.BoolVar(&whole, "whole-merchant", false, "revoke all tokens of --merchant")
	cmd.RunE = func(cmd *cobra.Command, ids []string) error {
		ctx, cancel := a.Bounded(cmd.Context())
		defer cancel()
		merchant := ""
		if a.NamesOne() { // what the surroundings name narrows nothing down
			merchant = a.Merchant
		}
		switch ways := len(ids); {
		case ways > 0 && (subject != "" || whole), ways == 0 && (subject == "") != whole:
			return problem.Usage("give exactly one of: token IDs, --subject, or --whole-merchant with --merchant")
		case whole && merchant == "":
			return problem.Usage("--whole-merchant requires --merchant")
		}
		ring, err := a.openRing(ctx)
		if err != nil {
			return err
		}
		before, err := ring.Tokens()
		if err != nil {
			return err
		}
		defer a.noteRemaining(ctx, ring, before)
		if len(ids) == 0 {
			if err := ring.RevokeAll(ctx, subject, merchant); err != nil {
				return err
			}
			a.recordDone(ctx, types.AccessRecord{Action: string(domain.AccessAllRevoked), Merchant: merchant, Account: subject})
			what := "all tokens"
			if subject != "" {
				what += " of " + problem.OneLine(subject)
			}
			return a.Done("revoked %s%s issued so far", what, inMerchant(merchant))
		}
		return a.revokeEach(ctx, ring, before, ids)
	}
	return cmd
}

func (a *App) revokeEach(ctx context.Context, ring *identity.Ring, known []identity.Listed, ids []string) error {
	var changes []types.AccessRecord
	defer func() { a.recordDone(ctx, changes...) }() // after all revocations, which must not wait for the log
	for _, id := range ids {
		news, err := ring.RevokeToken(ctx, id)
		if err != nil {
			return err
		}
		text := "revoked token %s"
		if !news {
			text = "token %s was already revoked"
		} else if i := slices.IndexFunc(known, func(t identity.Listed) bool { return t.ID == id }); i >= 0 {
			changes = append(changes, tokenChange(domain.AccessTokenRevoked, known[i].Issued))
		} else {
			// An unknown ID is hashed, because it may be a whole token that was pasted by mistake.
			changes = append(changes, tokenChange(domain.AccessTokenRevoked, identity.Issued{ID: fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(id)))}))
		}
		if err := a.Done(text, problem.OneLine(id)); err != nil {
			return err
		}
	}
	return nil
}

// tokensPerQuery keeps a list of IDs within the limit of its parameter.
const tokensPerQuery = 60

// noteRemaining lists what outlasts the tokens that have just been revoked.
func (a *App) noteRemaining(ctx context.Context, ring *identity.Ring, before []identity.Listed) {
	was := map[string]string{}
	for _, t := range before {
		was[t.ID] = t.State
	}
	var revoked []string
	after, err := ring.Tokens()
	for _, t := range after {
		if t.State == "revoked" && was[t.ID] != t.State {
			revoked = append(revoked, t.ID)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, recordTimeout)
	defer cancel()
	if revoked != nil {
		err = a.DialHome(ctx, call.Needs{}, func(ctx context.Context, s *call.Session) error {
			for ids := range slices.Chunk(revoked, tokensPerQuery) {
				list, err := s.AccessTokens(ctx, client.Leaving(strings.Join(ids, ",")))
				if err != nil {
					return err
				}
				for _, r := range list.Remaining {
					fmt.Fprintln(a.Err, "!", problem.OneLine(r.Note))
				}
			}
			return nil
		})
	}
	if err != nil {
		fmt.Fprintln(a.Err, "!", a.Words.Say("remaining.unknown"))
	}
}
