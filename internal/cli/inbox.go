package cli

import (
	"context"
	"os"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// message is a code in the demo inbox, as scripts read it.
type message struct {
	Merchant  string `json:"merchant" col:"merchant"`
	Payout    string `json:"payout_no" col:"payout no."`
	Amount    string `json:"amount" col:"amount,right"`
	Currency  string `json:"currency" col:""`
	Phone     string `json:"phone" col:"phone"` // masked
	Send      int    `json:"send" col:"SMS,right"`
	Code      string `json:"code" col:"code"`
	ExpiresAt string `json:"expires_at" col:"valid until"`
	Expired   bool   `json:"expired" col:"expired,yesno"`
	Count     int    `json:"payouts" col:"payouts,right,wide"` // that the code confirms together
	Text      string `json:"text,omitempty" col:"text"`
}

func (a *app) inboxCommand() *cobra.Command {
	return &cobra.Command{
		Use: "inbox", Short: "Show SMS codes in the demo inbox", Args: cobra.NoArgs,
		Long: "Show unused SMS codes in the demo inbox. Codes go there until you add an SMS provider (amends sms\n" +
			"add), so anyone who can read the data directory can confirm any payout.",
		RunE: func(cmd *cobra.Command, _ []string) error { return a.Dial(cmd.Context(), call.Needs{}, a.inboxShow) },
	}
}

func (a *app) inboxShow(ctx context.Context, s *call.Session) error {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	if _, err := os.Stat(datadir.Home(folder).Texting()); err == nil {
		return problem.NotFound("this ledger has no demo inbox: codes are sent through an SMS provider", a.Hint("sms show"))
	}
	open, err := s.Codes(ctx, a.Merchant)
	if err != nil {
		return err
	}
	var all []message
	for _, m := range open.Codes {
		text := ""
		if m.Payouts > 1 {
			text = a.Words.Say("inbox.text", "code", m.Code, "n", print.Number(int64(m.Payouts)), "money", m.Money.Currency+" "+m.Money.Amount)
		}
		all = append(all, message{
			Count: m.Payouts, Text: text,
			Merchant: m.Merchant, Payout: m.PayoutNo, Amount: m.Money.Amount, Currency: m.Money.Currency, Phone: m.Phone,
			Send: m.Send, Code: m.Code, ExpiresAt: print.Moment(m.ExpiresAt), Expired: a.Now().After(m.ExpiresAt),
		})
	}
	if a.Format == print.AsTable {
		a.Note("%s", a.Painter(a.Err).Bad(a.Words.Say("inbox.demo")))
	}
	return print.Listing[message]{Name: "inbox", Rows: print.Each(all), Empty: a.Words.Say("none.codes")}.Show(&a.Printer)
}
