package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

func (a *app) policyCommand() *cobra.Command {
	return call.Group("policy", "Manage platform policies (payout rules and limits)",
		a.policyShow(), a.policyCheck(), a.policyPublish(), a.policyAllowance())
}

// publishedPolicy is a policy as scripts read it.
type publishedPolicy struct {
	Name    string       `json:"name" col:"policy"`
	Version int          `json:"version" col:"version,right"`
	At      string       `json:"published_at,omitempty" col:"published"`
	Policy  types.Policy `json:"policy"`

	limits domain.Policy
}

func (a *app) policyShow() *cobra.Command {
	var template bool
	var currency string
	cmd := &cobra.Command{
		Use: "show [NAME]", Short: "List policies, or print one as YAML", Args: cobra.MaximumNArgs(1),
		Long: "List the published policies, or print the named one as YAML for policy check and policy publish.\n" +
			"With --merchant, print the policy that applies to that merchant. With --template, print the built-in policy\n" +
			"and a marketplace's rules on eligibility, with a comment on each key.",
	}
	cmd.Flags().BoolVar(&template, "template", false, "print the default policy as a commented template")
	cmd.Flags().StringVar(&currency, "currency", "CNY", "`currency` of the template")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if template {
			document, err := policy.Template(domain.Currency(currency))
			if err != nil {
				return err
			}
			_, err = a.Out.Write(document)
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
			switch {
			case len(args) == 1:
				if err := checkMerchantsPolicy(ctx, s, args[0]); err != nil {
					return err
				}
				if !s.Own {
					return a.printPolicy(s.Policy(ctx, args[0]))
				}
				all, err := s.PolicyVersions(ctx, args[0]) // they say when
				if client.IsNotFound(err) {
					return problem.NotFound("policy "+args[0]+" not found", "amends policy show")
				}
				return a.printPolicy(slices.MinFunc(append(all.Policies, types.PolicyVersion{}), func(x, y types.PolicyVersion) int {
					return y.Version - x.Version
				}), err)
			case a.Merchant != call.AllMerchants && (a.Merchant != "" || !s.Own):
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				m, err := s.ThisMerchant.Get(ctx)
				if client.IsNotFound(err) {
					return err
				}
				p, err := s.Policy(ctx, m.Profile.Policy)
				if err != nil { // it is not published, or this key cannot read it
					p, err = s.ThisMerchant.Policy(ctx)
				}
				if err == nil && p.Version == 0 {
					return problem.NotFound("merchant "+s.ThisMerchant.ID()+" has not made a decision under any policy yet", "amends policy show NAME")
				}
				return a.printPolicy(p, err)
			}
			all, err := s.Policies(ctx)
			if err != nil {
				return err
			}
			return a.listPolicies(all.Policies)
		})
	}
	return cmd
}

// checkMerchantsPolicy is for a command that takes a policy's name: with --merchant, it must be that one's.
func checkMerchantsPolicy(ctx context.Context, s *call.Session, name string) error {
	if !s.Call.NamesOne() {
		return nil
	}
	m, err := s.Merchant(s.Call.Merchant).Get(ctx)
	if err == nil && m.Profile.Policy != name {
		return problem.Usage("merchant %s has the policy %s: name that one", m.ID, m.Profile.Policy)
	}
	return err
}

// published is a policy as scripts read it.
func published(p *types.PolicyVersion) (publishedPolicy, error) {
	limits, err := policy.ReadJSON(p.Policy)
	return publishedPolicy{Name: p.Name, Version: p.Version, At: print.MomentAt(p.PublishedAt), Policy: p.Policy, limits: limits}, err
}

func (a *app) listPolicies(found []types.PolicyVersion) error {
	var all []publishedPolicy
	for i := range found {
		p, err := published(&found[i])
		if err != nil {
			return err
		}
		all = append(all, p)
	}
	return print.Listing[publishedPolicy]{Rows: print.Each(all), Empty: a.Words.Say("none.policies")}.Show(&a.Printer)
}

// printPolicy prints what was asked for, unless there is an error.
func (a *app) printPolicy(found types.PolicyVersion, err error) error {
	if err != nil {
		return err
	}
	p, err := published(&found)
	if err != nil {
		return err
	}
	if a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(p)
	}
	_, err = fmt.Fprintf(a.Out, "# version %d\n%s", p.Version, policy.Format(p.Name, p.limits))
	return err
}

// policyFile is a valid document.
type policyFile struct {
	text   []byte
	name   string
	limits domain.Policy
}

// readPolicy reads a document; mistakes in it are an error.
func readPolicy(file string) (f policyFile, err error) {
	f.text, err = namedfile.Read(file, namedfile.Small)
	if errors.Is(err, fs.ErrNotExist) {
		return f, problem.Usage("file %s not found", file)
	}
	if err != nil {
		return f, err
	}
	var mistakes []policy.Mistake
	f.name, f.limits, mistakes = policy.Parse(file, f.text)
	return f, policyProblem(mistakes)
}

// policyProblem is nil without mistakes.
func policyProblem(mistakes []policy.Mistake) error {
	if len(mistakes) == 0 {
		return nil
	}
	bad := &problem.Problem{Exit: problem.ExitUsage, Code: "BAD_INPUT", Message: "the policy has errors; nothing was published"}
	for _, m := range mistakes {
		bad.Mistakes = append(bad.Mistakes, m.String())
	}
	return bad
}

// policyCheckResult is what policy check says.
type policyCheckResult struct {
	Name    string          `json:"name"`
	Against int             `json:"against_version"` // 0: none is published
	Changes []policy.Change `json:"changes"`
}

func (a *app) policyCheck() *cobra.Command {
	return &cobra.Command{
		Use: "check FILE", Short: "Validate a policy file and show what it would change", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := readPolicy(args[0])
			if err != nil {
				return err
			}
			result := policyCheckResult{Name: f.name, Changes: []policy.Change{}}
			was, err := a.inForce(cmd.Context(), f.name)
			if err != nil {
				return err
			}
			if was.Version > 0 {
				if err := policyProblem(policy.Omissions(args[0], f.text, was.limits)); err != nil {
					return err
				}
				result.Against, result.Changes = was.Version, append(result.Changes, policy.Diff(a.Language, was.limits, f.limits)...)
			}
			return a.tellPolicyCheck(result)
		},
	}
}

// inForce is the latest version of a policy; version 0 if there is none, or no
// ledger at all.
func (a *app) inForce(ctx context.Context, name string) (out publishedPolicy, err error) {
	if folder, err := a.HomeFolder(); !a.AtServer() {
		there, wrong := datadir.Home(folder).Exists()
		if err = errors.Join(err, wrong); err != nil || !there {
			return out, err
		}
	}
	err = a.Dial(ctx, call.Needs{}, func(ctx context.Context, s *call.Session) error {
		if a.NamesOne() { // publishing would replace that merchant's
			m, err := s.Merchant(a.Merchant).Get(ctx)
			if err != nil {
				return err
			}
			name = m.Profile.Policy
		}
		p, err := s.Policy(ctx, name)
		if client.IsNotFound(err) {
			return nil
		}
		if err == nil {
			out, err = published(&p)
		}
		return err
	})
	return out, err
}

func (a *app) tellPolicyCheck(r policyCheckResult) error {
	if a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(r)
	}
	paint := a.Painter(a.Out)
	switch {
	case r.Against == 0:
		fmt.Fprintf(a.Out, "%s %s\n", paint.Good("✓"), a.Words.Say("draft.new", "name", r.Name))
	case len(r.Changes) == 0:
		fmt.Fprintf(a.Out, "%s %s\n", paint.Good("✓"), a.Words.Say("draft.same", "name", r.Name, "version", fmt.Sprint(r.Against)))
	default:
		fmt.Fprintf(a.Out, "%s %s\n", paint.Good("✓"), a.Words.Say("draft.changes", "name", r.Name,
			"version", fmt.Sprint(r.Against), "n", fmt.Sprint(len(r.Changes))))
	}
	for _, c := range r.Changes {
		fmt.Fprintf(a.Out, "  %s\n", c.In(a.Language))
	}
	return nil
}

func (a *app) policyPublish() *cobra.Command {
	cmd := &cobra.Command{
		Use: "publish FILE", Short: "Publish a new version of a policy", Args: cobra.ExactArgs(1),
		Long: "Publish a new version of a policy. It applies from each merchant's next decision, when a copy is\n" +
			"recorded in that merchant's event stream. A key that the file omits gets its default, and the value\n" +
			"none lifts one. An omission that would loosen the previous version is refused.\n\n" +
			"With --merchant ID, that merchant is put under the policy, which must be for no other. To change a\n" +
			"policy that several merchants share, pass --merchant -.",
	}
	d := a.Action(cmd, domain.RolePlatform)
	d.Begins = true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		f, err := readPolicy(args[0])
		if err != nil {
			return err
		}
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			return a.publication(ctx, s, f.name, f.text, f.limits)
		})
	}
	return cmd
}

// publication publishes a document for the merchants that are meant. A new name, or the same limits again, reach nobody.
func (a *app) publication(ctx context.Context, s *call.Session, name string, document []byte, limits domain.Policy) (call.Command, error) {
	merchant, err := a.Meant(ctx, func(ctx context.Context) (bool, error) {
		found, err := s.Policy(ctx, name)
		if was, unreadable := policy.ReadJSON(found.Policy); err == nil && unreadable == nil && policy.Diff("en", was, limits) == nil {
			return false, nil
		}
		if name == policy.TemplateName || defaults.IsBuiltin(name) { // it also reaches merchants that come later
			return s.HasSeveral(ctx)
		}
		if client.IsNotFound(err) {
			return false, nil
		}
		return s.Shares(name)(ctx)
	})
	return call.Command{Type: domain.PublishPolicy{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
		return call.Receipt(s.PublishPolicy(ctx, name, document, append(o, client.ForMerchant(merchant))...))
	}}, err
}
