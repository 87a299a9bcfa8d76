package bank

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
)

var _ rails.Biller = (*Bank)(nil)

// readyAfter is how long after a day's end its statement is first asked for. A bank that needs
// longer says so, and is asked again.
const readyAfter = time.Hour

// Ready implements rails.Biller.
func (b *Bank) Ready(day time.Time) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day()+1, 0, 0, 0, 0, time.UTC).Add(readyAfter)
}

// Bill implements rails.Biller, where the bank offers statements.
func (b *Bank) Bill(ctx context.Context, day time.Time) (string, []byte, error) {
	date := day.Format(time.DateOnly)
	text, _, err := b.send(ctx, callout.Larger(b.o.Client, rails.MaxBill), http.MethodGet, "/statements/"+date, nil, nil, nil)
	if errors.Is(err, rails.ErrNoBill) {
		return "", nil, rails.ErrNoBill
	}
	if err != nil {
		return "", nil, fmt.Errorf("statement of %s: %w", date, err)
	}
	return b.o.Name + "-" + date + ".csv", text, nil
}
