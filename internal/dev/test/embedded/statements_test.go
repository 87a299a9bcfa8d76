package embedded_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/rails"
)

// billingProvider is a program's own rail that offers statements. The first one returns every payment.
type billingProvider struct{ provider }

func (*billingProvider) Ready(day time.Time) time.Time { return day.Add(25 * time.Hour) }

func (p *billingProvider) Bill(_ context.Context, day time.Time) (string, []byte, error) {
	switch day.Format(time.DateOnly) {
	case "2026-03-02":
		text := "reference,outcome,amount\n"
		for no := range p.paid.Range {
			text += fmt.Sprintf("%s,paid,12.30\n%[1]s,returned,12.30\n", no)
		}
		return "day.csv", []byte(text), nil
	case "2026-03-03":
		return "day.csv", []byte("reference,outcome,amount\nX-1,lost,1.00\n"), nil
	}
	return "", nil, rails.ErrNoBill
}

func TestOwnRailsStatementsAreImported(t *testing.T) {
	t.Parallel()
	ctx, now := t.Context(), noon()
	own := &billingProvider{provider{name: "own", codes: make(chan string, 8)}}
	dir := t.TempDir()
	ledger := must(amends.Open(ctx, dir, amends.Options{Rail: own, SMS: own, Clock: now.Now}))
	defer ledger.Close()
	c := ledger.Client()
	shops := []client.Merchant{openShop(t, c, 1, types.MerchantProfile{}), openShop(t, c, 2, types.MerchantProfile{})}
	for _, shop := range shops {
		no := must(shop.RequestPayout(ctx, payoutOn(1), asOwner)).Value.PayoutNo
		must(shop.Confirm(ctx, no, <-own.codes, asOwner))
		must(shop.AwaitPayout(ctx, no))
	}
	now.Advance(day)
	for _, shop := range shops {
		awaitEvent(t, shop, "PayoutReturned")
	}

	now.Advance(day)
	socket := &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return datadir.Home(dir).DialSocket(ctx) }}
	defer socket.CloseIdleConnections()
	doctor := must(client.New("http://localhost", client.Options{Transport: socket}))
	poll.Until(t, "the missing statement", func() bool {
		return slices.ContainsFunc(must(doctor.Checkup(ctx)).Checks, func(found types.Checked) bool {
			return strings.Contains(fmt.Sprint(found), "own for 2026-03-03 is missing") && strings.Contains(fmt.Sprint(found), "lost")
		})
	})
}

func TestCloseDayOfAllMerchants(t *testing.T) {
	t.Parallel()
	ctx, now := t.Context(), noon()
	ledger := openLedger(t, amends.Options{Clock: now.Now})
	c, march2 := ledger.Client(), types.DayClose{Day: "2026-03-02"}
	shops := []client.Merchant{openShop(t, c, 1, types.MerchantProfile{}), openShop(t, c, 2, types.MerchantProfile{}), openShop(t, c, 3, types.MerchantProfile{})}
	wantError(t, errorOf(c.AllMerchants().CloseDay(ctx, march2)), "DAY_NOT_OVER")
	march2.Early = true
	if _, err := c.AllMerchants().CloseDay(ctx, march2, asOwner); err == nil {
		t.Error("an owner has closed the day of all merchants")
	}
	must(shops[0].CloseDay(ctx, march2))
	var closed []string
	for _, e := range must(c.AllMerchants().CloseDay(ctx, march2)).Value.Events {
		closed = append(closed, e.Stream+" "+e.Type)
	}
	if want := []string{"merchant-m2 StatementSealed", "merchant-m3 StatementSealed"}; !slices.Equal(closed, want) {
		t.Errorf("got %q, want %q", closed, want)
	}
	if again := must(c.AllMerchants().CloseDay(ctx, march2)).Value; len(again.Events) != 0 {
		t.Errorf("closed again: %+v", again)
	}
}
