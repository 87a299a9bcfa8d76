package swarm

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

const (
	signingSecret = "whsec_abcdabcdabcdabcdabcdabcdabcdabcd"
	bucketKey     = "test-access-key"
	bucketSecret  = "test-secret-key"
)

// listen serves complete requests; a killed server leaves others.
func (w *world) listen(handle func(out http.ResponseWriter, r *http.Request, body []byte)) string {
	s := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if body, err := io.ReadAll(r.Body); err == nil {
			handle(out, r, body)
		}
	}))
	w.t.Cleanup(s.Close)
	return s.URL
}

// direct is not the default transport, whose connections every httptest.Server closes at its end.
var direct = &http.Transport{}

// relay passes a request on with its Host header, which a signature may cover.
func relay(out http.ResponseWriter, r *http.Request, body []byte, host string) {
	r = r.Clone(context.Background())
	r.URL.Scheme, r.URL.Host, r.RequestURI, r.Body = "http", host, "", http.NoBody
	if len(body) > 0 {
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	response, err := direct.RoundTrip(r)
	if err != nil {
		out.WriteHeader(http.StatusBadGateway)
		return
	}
	defer response.Body.Close()
	maps.Copy(out.Header(), response.Header)
	out.WriteHeader(response.StatusCode)
	_, _ = io.Copy(out, response.Body) // the caller may be gone
}

// bucket is the S3 fake behind a network that can time an upload out and deliver it later.
type bucket struct {
	url       string
	delayNext atomic.Bool
	down      atomic.Bool
	delayed   atomic.Pointer[func()]
}

func (w *world) newBucket() *bucket {
	address, err := url.Parse(s3test.New(w.t).Address(""))
	w.check(err)
	b, host := &bucket{}, strings.TrimPrefix(address.Query().Get("endpoint"), "http://")
	b.url = w.listen(func(out http.ResponseWriter, r *http.Request, body []byte) {
		if b.down.Load() {
			out.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		if r.Method == http.MethodPut && b.delayNext.Swap(false) {
			late := r.Clone(context.Background())
			b.delayed.Store(new(func() { relay(httptest.NewRecorder(), late, body, host) }))
			out.WriteHeader(http.StatusGatewayTimeout)
			return
		}
		relay(out, r, body, host)
	})
	return b
}

func (b *bucket) address() string { return "s3://backups/shop?endpoint=" + b.url }

func signed(secret string, content []byte, header http.Header) bool {
	key, err := standardwebhooks.NewWebhook(secret)
	return err == nil && key.Verify(content, header) == nil
}

// smsGateway is the provider of docs/operating/sms.md.
type smsGateway struct {
	url   string
	codes sync.Map // the newest, by payout number
}

func (g *smsGateway) serve(out http.ResponseWriter, r *http.Request, body []byte) {
	var sms struct{ Data reply }
	if !signed(signingSecret, body, r.Header) || json.Unmarshal(body, &sms) != nil {
		out.WriteHeader(http.StatusUnprocessableEntity)
		return
	}
	g.codes.Store(sms.Data.Payout, sms.Data.Code)
}

// orderSource is the shop of docs/order-source.md.
type orderSource struct {
	url    string
	orders sync.Map // by merchant and number
}

func (s *orderSource) serve(out http.ResponseWriter, r *http.Request, _ []byte) {
	details, found := s.orders.Load([2]string{r.FormValue("merchant"), r.FormValue("order_no")})
	switch {
	case !signed(signingSecret, []byte(r.URL.RawQuery), r.Header):
		out.WriteHeader(http.StatusUnauthorized)
	case !found:
		out.WriteHeader(http.StatusNotFound)
	default:
		out.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(out).Encode(details) // the caller may be gone
	}
}
