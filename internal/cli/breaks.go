package cli

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) breaksCommand() *cobra.Command {
	return call.Group("breaks", "Review reconciliation breaks between statements and the ledger", a.breaksList(), a.breaksClose())
}

// breakFacts is a break as scripts read it.
type breakFacts struct {
	Merchant   string `json:"merchant" col:"merchant"`
	Break      string `json:"break" col:"break,main"`
	Kind       string `json:"kind" col:"kind,label=break"`
	Payout     string `json:"payout_no" col:"payout no."`
	Reference  string `json:"reference"`
	Ours       string `json:"ours" col:"ours,right,main"`
	State      string `json:"our_state" col:"our status,label=state"`
	Theirs     string `json:"theirs" col:"theirs,right,main"`
	Outcome    string `json:"their_outcome" col:"their status,label=line"`
	Rail       string `json:"rail" col:"rail"`
	RailID     string `json:"rail_id" col:"rail reference,wide"`
	Statement  string `json:"statement" col:"statement,wide"`
	Line       int    `json:"line" col:"line,right,wide,omitzero"`
	OpenedAt   string `json:"opened_at" col:"opened"`
	ClosedAt   string `json:"closed_at" col:"closed,wide"`
	Resolution string `json:"resolution" col:"resolution,label=resolution"`
	Note       string `json:"note" col:"note,wide"`
	Other      string `json:"other_payout_no" col:"other payout"`
}

func breakOf(merchant string, b domain.BreakOpened, at time.Time) breakFacts {
	return breakFacts{
		Merchant: merchant, Break: b.Break, Kind: b.Kind, Payout: b.Payout, Reference: b.Reference,
		Ours: print.Money(b.Ours), State: string(b.State), Theirs: print.Money(b.Theirs), Outcome: b.Outcome,
		Rail: b.Rail, RailID: b.RailID, Statement: b.Statement, Line: b.Line, OpenedAt: at.Format(time.RFC3339), Other: b.Other,
	}
}

// breaksOf are those of the merchant that is named, or of all, the first one first.
func breaksOf(ctx context.Context, s *call.Session) (all []breakFacts, err error) {
	index := map[string]int{}
	err = s.Importer().EachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) error {
		at := call.TimeOf(of.EffectiveAt)
		switch e := e.(type) {
		case domain.BreakOpened:
			index[merchant+"\x00"+e.Break] = len(all)
			all = append(all, breakOf(merchant, e, at))
		case domain.BreakClosed:
			i, ok := index[merchant+"\x00"+e.Break]
			if !ok {
				return errors.New("break " + e.Break + " was closed but never opened")
			}
			all[i].ClosedAt, all[i].Resolution, all[i].Note = at.Format(time.RFC3339), e.Resolution, e.Note
		}
		return nil
	}, domain.BreakOpened{}, domain.BreakClosed{})
	return all, err
}

func (a *app) breaksList() *cobra.Command {
	var all bool
	cmd := &cobra.Command{Use: "ls", Short: "List open breaks, newest first", Args: cobra.NoArgs}
	cmd.Flags().BoolVar(&all, "all", false, "include closed ones")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
			found, err := breaksOf(ctx, s)
			if err != nil {
				return err
			}
			if !all {
				found = slices.DeleteFunc(found, func(b breakFacts) bool { return b.ClosedAt != "" })
			}
			slices.Reverse(found)
			err = print.Listing[breakFacts]{
				Name: "breaks", Rows: print.Each(found), Empty: a.Words.Say("none.breaks"),
				Columns: []print.Column[breakFacts]{
					{Key: "reference", Title: "reference", After: "payout_no", Value: func(b breakFacts) string {
						if b.Reference == b.Payout && a.Format == print.AsTable {
							return ""
						}
						return b.Reference
					}},
				},
			}.Show(&a.Printer)
			if a.Format == print.AsTable {
				a.adviseOn(found)
			}
			return err
		})
	}
	return cmd
}

// adviseOn says what to do about each kind of break that is open.
func (a *app) adviseOn(breaks []breakFacts) {
	for _, kind := range domain.BreakKinds {
		if slices.ContainsFunc(breaks, func(b breakFacts) bool { return b.Kind == kind && b.ClosedAt == "" }) {
			a.Note("%s", a.Words.Say("break.advice."+kind))
		}
	}
}

func (a *app) breaksClose() *cobra.Command {
	var resolution, note string
	cmd := &cobra.Command{
		Use: "close BREAK", Short: "Close a break with a resolution", Args: cobra.ExactArgs(1),
		Long: "Close a break with a resolution. This changes no balance: correct the money first, for example with\n" +
			"amends payouts resolve. The console's Finance page books a difference and closes its break in one step.",
	}
	f := cmd.Flags()
	f.StringVar(&resolution, "resolution", "", "resolution `code`: "+strings.Join(domain.Resolutions, ", ")+", or your own")
	f.StringVar(&note, "note", "", "`text` to record with the resolution")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if resolution == "" {
			return problem.Usage("--resolution is required: use one of %s", strings.Join(domain.Resolutions, ", "))
		}
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			unassigned, err := atBreak(ctx, s, args[0])
			return call.Command{Type: domain.CloseBreak{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				why := types.BreakClose{Resolution: resolution, Note: note}
				if unassigned {
					return call.Receipt(s.CloseUnassignedBreak(ctx, args[0], why, o...))
				}
				return call.Receipt(s.ThisMerchant.CloseBreak(ctx, args[0], why, o...))
			}}, err
		})
	}
	return cmd
}

// unassignedBreak is the form of the IDs of breaks that belong to no merchant. Other IDs end in -B and a number.
var unassignedBreak = regexp.MustCompile(`^U-[0-9a-f]{16}$`)

// atBreak selects the merchant of a break, unless it has none.
func atBreak(ctx context.Context, s *call.Session, id string) (unassigned bool, err error) {
	if !unassignedBreak.MatchString(id) {
		return false, atMerchantOfBreak(ctx, s, id)
	}
	if s.Call.NamesOne() {
		return true, problem.Usage("break %s belongs to no merchant: close it without --merchant", id)
	}
	return true, nil
}

// atMerchantOfBreak is AtNamed, and finds the merchant by an open break where none is named.
func atMerchantOfBreak(ctx context.Context, s *call.Session, id string) error {
	if s.Call.Merchant != "" || !s.Own {
		return s.AtNamed(ctx)
	}
	all, err := breaksOf(ctx, s)
	if err != nil {
		return err
	}
	of := ""
	for _, b := range all {
		if b.Break != id {
			continue
		}
		if of != "" && of != b.Merchant {
			return problem.Usage("break %s exists for several merchants: select one with --merchant", id)
		}
		of = b.Merchant
	}
	if of == "" {
		return problem.NotFound("break "+id+" not found", "amends breaks ls")
	}
	return s.At(ctx, of)
}
