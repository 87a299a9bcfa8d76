package payouts

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/ledger"
)

// A request for one payout is most of what a busy server is asked, and huma's
// reflection, two readings of the body as JSON and one of the answer took more of a
// processor than the ledger, the log and net/http together. So that one route has a
// quick way beside the one that huma made of its types. It takes what plain clients
// send and knows nothing about mistakes: at anything that it does not expect, the
// request goes the way of all others, which says what is wrong. It can therefore be
// too narrow, and never too wide: what it takes, huma takes as the same command, and
// both give the same answer byte for byte (TestQuickIsTheSame, FuzzReadPayout).

const (
	payoutsPrefix = "/v1/merchants/"
	payoutsSuffix = "/payouts"
	// quickBody bounds a body on the quick way. All texts of a request at their
	// longest come to three kilobytes.
	quickBody = 4 << 10
)

// buffers are what a request on the quick way reads into and answers from.
type buffers struct {
	in, out []byte
	asked   types.PayoutRequest
	order   OrderRoom // of asked
}

var bufferPool = sync.Pool{New: func() any { return &buffers{in: make([]byte, quickBody), out: make([]byte, 0, quickBody)} }}

// WithFastPath answers plain requests for one payout and hands everything else to next.
// compress is what is around next: an answer that is too small for it needs none of
// its work.
func (s *Handlers) WithFastPath(compress func(http.Handler) http.Handler, next http.Handler) http.Handler {
	entry := access.Of("request-payout")
	created := s.router.Latency(entry.Operation, http.StatusCreated)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		merchant, ok := quickMerchant(r)
		if !ok {
			next.ServeHTTP(w, r)
			return
		}
		began := time.Now()
		b := bufferPool.Get().(*buffers)
		defer bufferPool.Put(b)
		q := readQuick(w, r, b)
		if q == nil {
			next.ServeHTTP(w, r)
			return
		}
		c, p := s.router.Enter(r, entry, merchant, true, nil)
		if p != nil {
			compress(p).ServeHTTP(w, r)
			s.router.Latency(entry.Operation, p.Status).Observe(time.Since(began).Seconds())
			return
		}
		defer c.Leave()
		ctx, cancel := context.WithTimeout(r.Context(), s.router.Timeout)
		defer cancel()
		receipt, body, err := s.payQuick(ctx, r.Header.Get("Idempotency-Key"), c, q)
		if err != nil {
			p := s.Failed(r.Context(), c, err)
			compress(p).ServeHTTP(w, r)
			s.router.Latency(entry.Operation, p.Status).Observe(time.Since(began).Seconds())
			return
		}
		b.out = appendReceipt(b.out[:0], body, &receipt)
		if len(b.out) >= route.CompressFrom {
			compress(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { writeQuick(w, &receipt, b.out) })).ServeHTTP(w, r)
		} else {
			w.Header()["Vary"] = varies
			writeQuick(w, &receipt, b.out)
		}
		created.Observe(time.Since(began).Seconds())
	})
}

// payQuick is what the handler of the route does.
func (s *Handlers) payQuick(ctx context.Context, key string, c *route.Call, q *types.PayoutRequest) (receipt ledger.Receipt, body *types.PayoutReceipt, err error) {
	r, err := s.Prepare(ctx, c, key, q)
	if err != nil {
		return receipt, nil, err
	}
	receipt, err = s.Issue(ctx, c, r)
	if err != nil {
		return receipt, nil, err
	}
	answer, err := s.payoutReceipt(ctx, c, receipt.Payout(), &receipt)
	return receipt, &answer, err
}

// Values of headers, shared by all answers: net/http only reads them.
var (
	jsonContent = []string{"application/json"}
	varies      = []string{"Accept-Encoding"} // as the compression says of whatever it could have compressed
)

func writeQuick(w http.ResponseWriter, receipt *ledger.Receipt, body []byte) {
	h := w.Header()
	h["Content-Type"] = jsonContent
	h["Ledger-Position"] = []string{strconv.FormatInt(int64(receipt.Position), 10)}
	if receipt.Repeated {
		h["Idempotency-Replayed"] = []string{"true"}
	}
	w.WriteHeader(http.StatusCreated)
	_, _ = w.Write(body) // who is gone asks again with the same key
}

// elsewhere are headers that this route knows nothing about, and that others answer.
var elsewhere = []string{"If-Match", "If-None-Match", "Last-Event-Id", "Range", "Expect"}

// quickMerchant tells whether a request is one for the quick way, by its header alone,
// and for which merchant.
func quickMerchant(r *http.Request) (merchant string, ok bool) {
	if r.Method != http.MethodPost || r.ContentLength < 1 || r.ContentLength >= quickBody ||
		r.URL.RawPath != "" || r.URL.RawQuery != "" || r.URL.ForceQuery {
		return "", false
	}
	merchant, ok = strings.CutPrefix(r.URL.Path, payoutsPrefix)
	if !ok {
		return "", false
	}
	if merchant, ok = strings.CutSuffix(merchant, payoutsSuffix); !ok || !plainName(merchant) {
		return "", false
	}
	h := r.Header
	for _, name := range elsewhere {
		if h[name] != nil {
			return "", false
		}
	}
	kind, key := h["Content-Type"], h["Idempotency-Key"] // the response is JSON, whatever Accept says
	if len(kind) != 1 || len(key) != 1 {
		return "", false
	}
	mediaType, parameters, _ := strings.Cut(kind[0], ";")
	isJSON := mediaType == "application/json" && !strings.Contains(parameters, "+") // huma looks for a suffix there too
	return merchant, isJSON && key[0] != "" && len(key[0]) <= ledger.MaxKeyBytes && ascii(key[0])
}

// plainName tells whether a segment of a path reads the same to everybody.
func plainName(s string) bool {
	if s == "" || len(s) > ledger.MaxKeyBytes {
		return false
	}
	for i := 0; i < len(s); i++ {
		c := s[i]
		if (c|0x20 < 'a' || c|0x20 > 'z') && (c < '0' || c > '9') && c != '_' && c != '-' {
			return false
		}
	}
	return true
}

func ascii(s string) bool {
	for i := 0; i < len(s); i++ {
		if s[i] < ' ' || s[i] > '~' {
			return false
		}
	}
	return true
}

// readQuick reads the body, before the request has a place in the gate. Where there is
// nothing for the quick way in it, it gives the body back, for somebody else to read.
func readQuick(w http.ResponseWriter, r *http.Request, b *buffers) *types.PayoutRequest {
	n, err := io.ReadFull(r.Body, b.in[:r.ContentLength])
	b.asked, b.order = types.PayoutRequest{}, OrderRoom{}
	if err == nil && ReadPayout(b.in[:n], &b.asked, nil, &b.order) {
		return &b.asked
	}
	var until time.Time
	if err != nil {
		until = time.Now() // there was time enough
	}
	route.GiveBack(w, r, bytes.NewBuffer(bytes.Clone(b.in[:n])), err, until, func() {}) // the buffer is for the next request soon
	return nil
}
