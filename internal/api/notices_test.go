package api

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/books"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// talker is a fake rail: what its provider sends is the number of a notice, signed by a header.
type talker struct {
	rails.Rail
	is      func() (rails.Result, error)
	notices *[]rails.Notice
}

func (talker) Name() string { return "wechat" }

func (r talker) Query(context.Context, string) (rails.Result, error) { return r.is() }

func (r talker) Listen(_ context.Context, header http.Header, body []byte) (n rails.Notice, err error) {
	if header.Get("Signature") != "good" {
		return n, rails.ErrForged
	}
	i, err := strconv.Atoi(string(body))
	if err != nil {
		return n, errors.New("it is no number")
	}
	return (*r.notices)[i], nil
}

// A provider tells what became of payments without a token: by its signature, for the amount
// that it was given, and as often as it likes.
func TestNotices(t *testing.T) {
	t.Parallel()
	is := rails.Result{}
	var down error
	rail := talker{is: func() (rails.Result, error) { return is, down }, notices: new([]rails.Notice)}
	w := newWorldWith(t, func(o *Options) {
		o.Rail = func(name string) rails.Rail {
			if name != "wechat" {
				return nil
			}
			return rail
		}
	})
	w.open()
	submit := func(order string) string { return w.submitted(order, "wechat") }

	tell := func(n rails.Notice) reply {
		*rail.notices = append(*rail.notices, n)
		return w.send("", "POST", "/v1/rails/wechat/callbacks", len(*rail.notices)-1, "Signature", "good")
	}
	status := func(no string) string {
		t.Helper()
		var p types.Payout
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &p)
		return p.Status
	}
	money := domain.Money{Minor: 1230, Currency: "CNY"}
	paid := rails.Notice{Reference: submit("o1"), State: rails.Paid, RailID: "W1", Money: money, Answer: "success"}

	w.refusedWith(w.send("", "POST", "/v1/rails/wechat/callbacks", 0), 401, "UNAUTHENTICATED")
	w.refusedWith(w.send("", "POST", "/v1/rails/other/callbacks", 0, "Signature", "good"), 401, "UNAUTHENTICATED") // it needs a token
	w.refusedWith(tell(rails.Notice{Reference: "P00000000000000000009", State: rails.Paid, Money: money}), 404, "NOT_FOUND")
	w.want(tell(rails.Notice{Reference: "SALARY-2026-04", State: rails.Paid, Money: money, Answer: "success"}), 200, nil) // another program's
	w.refusedWith(w.send("", "POST", "/v1/rails/wechat/callbacks", "nonsense", "Signature", "good"), 422, "MESSAGE_NOT_UNDERSTOOD")
	w.refusedWith(w.send("", "POST", "/v1/rails/wechat/callbacks", strings.Repeat("x", books.MaxNotice+1), "Signature", "good"), 413, "BODY_TOO_LARGE")
	w.want(tell(rails.Notice{}), 204, nil)
	if got := status(paid.Reference); got != "SUBMITTED" {
		t.Fatalf("before anything was proved it is %s", got)
	}
	for range 3 {
		if r := w.want(tell(paid), 200, nil); string(r.body) != "success" {
			t.Errorf("the answer is %s", r.body)
		}
	}
	returned := paid
	returned.Returned, returned.Code = true, "bounced"
	if got := status(paid.Reference); got != "PAID" {
		t.Errorf("it is %s", got)
	}
	w.want(tell(returned), 200, nil)
	if got := status(paid.Reference); got != "RETURNED" {
		t.Errorf("after it came back it is %s", got)
	}
	w.want(tell(rails.Notice{Reference: paid.Reference, State: rails.Failed, Code: "X", Money: money}), 204, nil) // the log has the contradiction

	// A payout that waits for its customer says what they confirm with, until it is over.
	waits := submit("o3")
	if _, err := w.ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "asked", Actor: domain.Actor{Role: domain.RoleProcessor}, Command: domain.RecordPayeeAsked{Payout: waits, Link: "https://shop.example/c"},
	}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []*types.Waiting{{For: "customer", Link: "https://shop.example/c"}, nil} {
		var p types.Payout
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+waits, nil), 200, &p)
		if diff := cmp.Diff(want, p.Waiting, cmpopts.IgnoreFields(types.Waiting{}, "Until")); diff != "" {
			t.Errorf("it waits for (-want +got)\n%s", diff)
		}
		w.want(tell(rails.Notice{Reference: waits, State: rails.Paid, RailID: "W3", Money: money}), 204, nil)
	}

	// Another amount is a break, and no outcome.
	other := rails.Notice{Reference: submit("o2"), State: rails.Paid, RailID: "W2", Money: domain.Money{Minor: 1231, Currency: "CNY"}}
	w.want(tell(other), 204, nil)
	if got := status(other.Reference); got != "UNKNOWN" {
		t.Errorf("of another amount: %s", got)
	}
	var breaks types.Breaks
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/breaks", nil), 200, &breaks)
	found := false
	for _, b := range breaks.Breaks {
		found = found || b.Kind == "AMOUNT_DIFFERS" && b.PayoutNo == other.Reference
	}
	if !found {
		t.Errorf("breaks: %+v", breaks)
	}

	// News without an outcome: the rail is asked.
	news := rails.Notice{Reference: other.Reference, State: rails.Pending}
	down = errors.New("no answer")
	w.refusedWith(tell(news), 503, "RAIL_UNAVAILABLE")
	is, down = rails.Result{State: rails.Pending}, nil
	w.want(tell(news), 204, nil)
	is = rails.Result{State: rails.Failed, Code: "ACCOUNT_FROZEN"}
	w.want(tell(news), 204, nil)
	if got := status(other.Reference); got != "FAILED" {
		t.Errorf("after its rail was asked it is %s", got)
	}
}

// alias is a rail under another name.
type alias struct {
	talker
	name string
	key  string // whose signature it takes; "": the same as talker
}

func (n alias) Name() string { return n.name }

func (n alias) Listen(ctx context.Context, header http.Header, body []byte) (rails.Notice, error) {
	if n.key != "" && header.Get("Signature") != n.key {
		return rails.Notice{}, rails.ErrForged
	}
	return n.talker.Listen(ctx, header, body)
}

// An application at Alipay has one address for messages, however many rails pay by it. One with a
// key of its own takes no word of the others.
func TestNoticesOfAnotherRail(t *testing.T) {
	t.Parallel()
	rail := talker{notices: new([]rails.Notice)}
	all := map[string]rails.Rail{"wechat": rail, "same": alias{rail, "same", ""}, "other": alias{rail, "other", "another key"}}
	w := newWorldWith(t, func(o *Options) { o.Rail = func(name string) rails.Rail { return all[name] } })
	w.open()
	for i, c := range []struct {
		rail   string
		status int
		is     string
	}{{"same", 204, "PAID"}, {"other", 404, "SUBMITTED"}} {
		no := w.submitted("o"+strconv.Itoa(i+1), c.rail)
		*rail.notices = append(*rail.notices, rails.Notice{Reference: no, State: rails.Paid, RailID: "W" + c.rail, Money: domain.Money{Minor: 1230, Currency: "CNY"}})
		w.want(w.send("", "POST", "/v1/rails/wechat/callbacks", i, "Signature", "good"), c.status, nil)
		var p types.Payout
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &p)
		if p.Status != c.is {
			t.Errorf("given to %s, it is %s", c.rail, p.Status)
		}
	}
}
