package intake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/server/tune"
)

// ordersExample has yesterday's orders, because a policy refuses payouts on old ones.
func ordersExample(now time.Time) []call.Example {
	const text = `order_no,customer,total,currency,state,placed_at
10001,anna@example.com,128.00,CNY,paid,%[1]s 09:30
10002,小红,"1,288.50",CNY,已完成,%[1]s 10:00
`
	yesterday := now.AddDate(0, 0, -1).Format(time.DateOnly)
	return []call.Example{{Name: "orders.csv", Text: fmt.Sprintf(text, yesterday)}}
}

// maxNextWithin is the API's limit.
const maxNextWithin = 31 * 24 * time.Hour

// OrdersImport stores the orders of a table.
func (a *App) OrdersImport() *cobra.Command {
	var said tableFlags
	var dry, example bool
	var within time.Duration
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Import orders from a CSV or spreadsheet file",
		Long: "Import the orders that payout requests are checked against. FILE is a marketplace or shop export\n" +
			"listed by amends mappings ls, or a CSV or spreadsheet file with these columns:\n\n" +
			"  " + importer.OrderForm.Names() + "\n\n" +
			"FILE may be compressed with gzip or ZIP. Times without an offset are in the merchant's time zone.\n" +
			"The orders belong to the merchant of --merchant, which a ledger with one merchant does not need.\n" +
			"--merchant - shares them: every merchant can read and pay them. An existing order is updated unless the\n" +
			"row has an older version or change time; details that the file has no column for are kept. Several rows\n" +
			"for one order (line items) are merged. Customer accounts are stored only in the vault; masked ones\n" +
			"(t**) are not stored.\n\n" +
			"An order that cannot be read is blocked until it is imported again, and the others are stored. If a row\n" +
			"cannot be assigned to an order, the command also exits with 2. Nothing is stored of a file in the wrong\n" +
			"encoding, or with errors in most rows.\n" +
			"A higher refunded amount on an order that has payouts raises a warning, as amends refund observe does.\n\n" +
			"For a scheduled import, pass --next-within: Health reports it if no such import succeeds in that time.\n" +
			"Such an import sends only the orders that changed. --next-within 0, which needs no FILE, ends the schedule.",
	}
	said.flags(cmd)
	f := cmd.Flags()
	f.BoolVar(&dry, "dry-run", false, "show the warnings and the first orders as they would be stored, without storing anything")
	f.BoolVar(&example, "example", false, "write an example file to the current directory")
	f.DurationVar(&within, "next-within", 0, "report that imports have stopped unless another succeeds within this `duration`, such as 30m")
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 && f.Changed("next-within") && within == 0 {
			return nil
		}
		return call.ExampleOr(&example, 1)(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if example {
			return a.WriteExample(ordersExample(a.Now()))
		}
		tune.FavorThroughput()
		if within != 0 && (within < time.Second || within > maxNextWithin) {
			return problem.Usage("--next-within must be 0, or between 1s and 744h")
		}
		if len(args) == 0 {
			if dry {
				return problem.Usage("--dry-run needs a FILE")
			}
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, endSchedule)
		}
		in, err := a.take(args[0], importer.OrderForm, said)
		defer func() { err = errors.Join(asProblem(err), in.Close()) }()
		if err != nil {
			return err
		}
		if err := importer.Readable(in); err != nil {
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{Acts: true, Begins: true}, func(ctx context.Context, s *call.Session) error {
			owner, readers, err := ordersOwner(ctx, s, dry)
			if err != nil {
				return err
			}
			if err := importOrders(ctx, s, in, owner, readers, dry, within > 0); err != nil || dry || !f.Changed("next-within") {
				return err
			}
			// Only now, so that an import which fails becomes overdue.
			return owner.PutOrderSchedule(ctx, types.OrderSchedule{NextWithin: int(within.Seconds())})
		})
	}
	return cmd
}

// endSchedule ends the schedule of --merchant. Without that flag, it ends that of the shared orders,
// and that of the merchant if there is only one.
func endSchedule(ctx context.Context, s *call.Session) error {
	merchant := s.Call.Merchant
	if err := s.Merchant(cmp.Or(merchant, everyMerchant)).PutOrderSchedule(ctx, types.OrderSchedule{}); err != nil {
		return err
	}
	if merchant == everyMerchant {
		s.Call.Note("%s", s.Call.Words.Say("schedule.ended.shared"))
		return nil
	}
	if merchant == "" {
		all, err := s.MerchantIDs(ctx)
		if err != nil {
			return err
		}
		if len(all) != 1 {
			s.Call.Note("%s", s.Call.Words.Say("schedule.ended.shared"))
			return nil
		}
		merchant = all[0]
		if err := s.Merchant(merchant).PutOrderSchedule(ctx, types.OrderSchedule{}); err != nil {
			return err
		}
	}
	s.Call.Note("%s", s.Call.Words.Say("schedule.ended", "merchant", merchant))
	return nil
}

// everyMerchant is the value of --merchant that shares orders.
const everyMerchant = "-"

// ordersOwner returns whose the imported orders are, and the merchants whose currency, time zone and policy read them.
func ordersOwner(ctx context.Context, s *call.Session, dry bool) (owner client.Merchant, readers []string, err error) {
	named := s.Call.Merchant
	if named != "" && named != everyMerchant {
		return s.Merchant(named), []string{named}, nil
	}
	all, err := s.MerchantIDs(ctx)
	if said, ok := errors.AsType[*client.Problem](err); ok && said.Status == http.StatusForbidden { // a key may only write orders
		all, err = nil, nil
	}
	switch {
	case err != nil:
		return owner, nil, err
	case named == everyMerchant:
		return s.AllMerchants(), all, nil
	case len(all) == 1:
		return s.Merchant(all[0]), all, nil
	case len(all) == 0 && dry: // a file can be tried before any merchant is registered
		return s.AllMerchants(), nil, nil
	}
	return owner, nil, problem.Usage("the orders need a merchant: pass --merchant ID, or --merchant - to let every merchant read and pay them")
}

func importOrders(ctx context.Context, s *call.Session, in *importer.Table, to client.Merchant, merchants []string, dry, scheduled bool) error {
	c := s.Call
	var checked func()
	in.Progress, checked = c.Reading("rows")
	orders, err := importer.ReadOrders(ctx, s.Client, in, merchants)
	in.Progress = nil
	checked()
	if err != nil {
		return err
	}
	printNotes(c, in.Notes())
	send := orders.Store
	if dry {
		send = orders.Preview
	} else if scheduled {
		orders.SkipUnchanged(time.Now())
	}
	progress, over := c.Progress(orders.Count, "orders")
	r, err := send(ctx, to, progress)
	over()
	if err != nil {
		return err
	}
	if dry {
		if err := printOrderPreview(c, in, to.ID(), &r); err != nil {
			return err
		}
		return incomplete(c, orders, nil)
	}
	if err := printOrderResult(c, in, &r); err != nil {
		return err
	}
	return incomplete(c, orders, r.BlockedWarnings(in))
}

// incomplete returns the error of an import that skipped rows, or nil. It also warns a script of
// blocked orders: within the error if there is one, because scripts parse that from standard error.
func incomplete(c *call.Call, orders *importer.Orders, blocked []string) error {
	p, failed := errors.AsType[*problem.Problem](asProblem(orders.Incomplete()))
	forPeople := c.Format == print.AsTable // who have had every cell among the warnings
	if !failed {
		if !forPeople {
			printNotes(c, blocked)
		}
		return nil
	}
	if forPeople {
		p.Mistakes, p.More = nil, 0
	} else {
		p.Why = strings.Join(blocked, "; ")
	}
	return p
}

func printOrderResult(c *call.Call, in *importer.Table, r *importer.OrderResult) error {
	if c.Format != print.AsTable {
		return c.Object(*r)
	}
	printNotes(c, r.Warnings(in))
	_, err := fmt.Fprintf(c.Out, "%s %s\n", c.Painter(c.Out).Good("✓"),
		c.Words.Say("orders.stored", "n", fmt.Sprint(r.Rows-r.Older), "replaced", print.Count(r.Replaced), "older", print.Count(r.Older)))
	return err
}

// previewedOrder is an order as a dry run would store it.
type previewedOrder struct {
	Merchant string `json:"merchant" col:"merchant,wide"`
	OrderNo  string `json:"order_no" col:"order,main"`
	Total    string `json:"total" col:"total,right,main"`
	Refunded string `json:"refunded" col:"refunded,right,main"`
	Currency string `json:"currency" col:"currency"`
	State    string `json:"state" col:"state,main,kind=order_state"`
	Customer string `json:"customer_account" col:"customer"`
	Payee    string `json:"payee" col:"payee"`
	PlacedAt string `json:"placed_at" col:"placed"`
	Item     string `json:"item" col:"item"`
}

func printOrderPreview(c *call.Call, in *importer.Table, merchant string, r *importer.OrderResult) error {
	var rows []previewedOrder
	for _, o := range r.First {
		rows = append(rows, previewedOrder{
			merchant, o.OrderNo, o.Total.Amount, cmp.Or(o.Refunded, &types.Money{}).Amount, o.Total.Currency,
			domain.OrderState(o.State), o.Customer, o.Payee, print.MomentAt(o.PlacedAt), o.Item,
		})
	}
	if err := (print.Listing[previewedOrder]{Name: "preview", Rows: print.Each(rows)}).Show(&c.Printer); err != nil {
		return err
	}
	printNotes(c, append(r.Warnings(in), in.EncodingNotes()...))
	c.Note("%s", c.Words.Say("check.refused"))
	return nil
}
