package alipay

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

var _ rails.Biller = (*Rail)(nil)

// readyAt is when Alipay has a day's statement: about 9, it says.
const readyAt = 10 * time.Hour

// late is how long after that bill_not_exist is not taken for an empty day. Alipay returns it for
// those as well as for statements that are delayed, and gives no limit for the delay; so the caller
// must not believe ErrNoBill for a day on which it paid.
const late = 3 * time.Hour

// Ready implements rails.Biller. Its zone is the one that the days of statements begin in.
func (r *Rail) Ready(day time.Time) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day()+1, 0, 0, 0, 0, rails.China).Add(readyAt)
}

// Bill implements rails.Biller: the 账务明细 of the account, a ZIP.
func (r *Rail) Bill(ctx context.Context, day time.Time) (string, []byte, error) {
	date := day.Format(time.DateOnly)
	a, err := r.ask(ctx, alipay.NewPayload("alipay.data.dataservice.bill.downloadurl.query").
		AddBizField("bill_type", "signcustomer").AddBizField("bill_date", date).AddBizField("secure", "true"), rails.Account{})
	switch {
	case err != nil:
		return "", nil, fmt.Errorf("statement of %s: %w", date, err)
	case a.emptyDay():
		return "", nil, rails.ErrNoBill
	case a.noStatement():
		if time.Since(r.Ready(day)) < late {
			return "", nil, fmt.Errorf("statement of %s: not yet available at Alipay, or there were no transactions that day", date)
		}
		return "", nil, rails.ErrNoBill
	case a.Code != alipay.CodeSuccess:
		return "", nil, fmt.Errorf("statement of %s: %w", date, a.refused(rails.Account{}))
	}
	file, err := r.download(ctx, a.Bill, rails.MaxBill)
	if err != nil {
		return "", nil, fmt.Errorf("statement of %s: %w", date, err)
	}
	return r.Name() + "-" + date + ".zip", file, nil
}

// download gets a file of at most limit bytes from where Alipay has it, which half a minute later it has not.
func (r *Rail) download(ctx context.Context, from string, limit int64) (_ []byte, err error) {
	ctx, call := startCall(ctx, r.o.Name, "download")
	defer func() {
		if err != nil {
			call.Message = err.Error()
			call.Log(ctx)
		}
	}()
	ask, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return nil, errors.New("invalid download URL")
	}
	if ask.URL.Scheme == "http" && strings.HasSuffix(ask.URL.Hostname(), ".alipay.com") { // in case secure was ignored
		ask.URL.Scheme = "https"
	}
	answer, err := traced(callout.Larger(r.o.Client, limit)).Do(ask)
	if err != nil {
		return nil, fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the download returned HTTP %d", answer.StatusCode)
	}
	return provider.ReadFile(answer.Body, limit)
}
