//go:build long

package acceptance

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/network/port"
)

const (
	trialMerchant = "/v1/merchants/m1"
	trialOrigin   = "https://desk.example"
)

// trialShop tries everything in the sandbox, and then goes live with the example bank.
type trialShop struct {
	*claimShop
	listen, nats, receiver                string
	token, admin, owner, agent, automated string // credentials
	live                                  bool

	mu        sync.Mutex
	codes     map[string]string         // that the SMS provider got, by payout
	delivered map[string]bus.CloudEvent // the first webhook with each ID
}

func openTrialShop(t *testing.T, release string, flags ...string) *trialShop {
	s := &trialShop{
		claimShop: &claimShop{installation: install(t)}, listen: port.Of(t).Address(), nats: port.Of(t).Address(),
		codes: map[string]string{}, delivered: map[string]bus.CloudEvent{},
	}
	receiver := httptest.NewServer(http.HandlerFunc(s.receive))
	t.Cleanup(receiver.Close)
	s.release, s.receiver = release, receiver.URL
	policy := regexp.MustCompile(`(?m)^sms_phone_(hour|day)_max.*$`).ReplaceAll(s.run("policy", "show", "--template"), []byte("sms_phone_${1}_max: 20"))
	policy = bytes.Replace(policy, []byte("sms_digits: 6"), []byte("sms_digits: 10"), 1) // so that no two are equal by chance
	s.run("policy", "publish", s.write("policy.yaml", append(policy, "\nsms_cover_max: \"100.00\"\n"...)))
	table, placed := "order_no,customer,total,currency,placed_at,payee\n", time.Now().Add(-time.Hour).UTC().Format(time.RFC3339)
	for n, order := range strings.Fields("exempt code covered approved batch cli automated form panel open-code") {
		table += fmt.Sprintf("%s,buyer-%[1]s,300.00,CNY,%s,\"bank:62220200000%08d, Lin Yu\"\n", order, placed, n)
	}
	for _, order := range []string{"link", "open-link"} {
		table += fmt.Sprintf("%s,buyer-%[1]s,300.00,CNY,%s,\n", order, placed)
	}
	for _, line := range []string{
		"merchant register m1 --name Shop --mode POP-SOP --phone 13800138000 --self-after-sales --wallet-open", "service open --agreement 1.1",
		"wallet credit 900.00 --reference test", "sms-exempt set 20.00", "agent add amy --phone 13900139000", "agent grant amy",
		"quota set amy --per-payout 50 --daily 900", "orders import --merchant m1 " + s.write("orders.csv", []byte(table)),
	} {
		s.run(strings.Fields(line)...)
	}
	s.write("home/amends.yaml", fmt.Appendf(nil, "claims: {url: 'http://%s'}\npanel: {origins: '%s'}\nwebhooks: {networks: 127.0.0.1}\n", s.listen, trialOrigin))
	s.start(flags...)
	s.token = (&shop{installation: s.installation}).token("platform", "desk")
	login := func(path, role, account string) string {
		code := s.api(s.token, "POST "+path+"/members", "", object{"role": role, "account": account}).Code
		return s.api("", "POST /v1/invitations:accept", "", object{"code": code, "name": "the-" + role, "password": password}).Token
	}
	s.admin, s.agent = login("/v1", "platform", "admin"), login(trialMerchant, "agent", "amy")
	s.owner = login(trialMerchant, "owner", s.api(s.token, "GET "+trialMerchant, "", nil).Owner)
	s.api(s.owner, "PUT "+trialMerchant+"/sms-cover", "", object{"total": yuan("100.00"), "minutes": 15})
	s.automated = s.api(s.owner, "POST "+trialMerchant+"/automated-agents", "", object{"id": "bot", "quota": object{"daily_amount": yuan("50.00")}}).Key
	s.api(s.token, "POST "+trialMerchant+"/webhooks", "", object{"address": s.receiver, "types": []string{"PayoutPaid"}})
	return s
}

func (s *trialShop) start(flags ...string) {
	s.service = s.serve(append(flags, "--listen", s.listen, "--nats-listen", s.nats)...)
}

// receive is the SMS provider, and a webhook receiver that deduplicates.
func (s *trialShop) receive(w http.ResponseWriter, r *http.Request) {
	var e bus.CloudEvent
	var sms reply
	if json.NewDecoder(r.Body).Decode(&e) != nil || json.Unmarshal(e.Data, &sms) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if id := r.Header.Get("webhook-id"); e.Type == "sms.code" {
		s.codes[sms.Payout] = sms.Code
	} else if s.delivered[id].ID == "" {
		s.delivered[id] = e
	}
	fmt.Fprint(w, "{}")
}

func (s *trialShop) awaitDeliveries(n int) {
	s.t.Helper()
	poll.Until(s.t, "the receiver has every payment", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return len(s.delivered) >= n
	})
}

func (s *trialShop) goLive() {
	const token = "a-token-of-the-example-bank"
	s.write("bank.token", []byte(token))
	proof := object{"password": password}
	for _, c := range []object{
		{"kind": "http", "settings": object{"address": "http://" + s.startBank(), "token": token}},
		{"kind": "webhook", "settings": object{"address": s.receiver, "secret": "whsec_" + strings.Repeat("abcd", 8)}, "phone": "+8613800138000"},
	} {
		c["verification"] = proof
		s.api(s.admin, "POST /v1/connections:save", "", c)
	}
	if s.live = s.api(s.admin, "POST /v1/connections:go-live", "", proof).Changed; !s.live {
		s.t.Fatal("the ledger does not go live")
	}
	s.run("wallet", "credit", "900.00", "--reference", "real")
}

func (s *trialShop) recoveryKey(file string) string {
	return s.write(file, []byte(s.api(s.admin, "POST /v1/recovery-key", "", object{"password": password}).Content))
}

// reply has the fields of the responses that the test reads.
type reply struct {
	Payout                                        string `json:"payout_no"`
	Code, Token, Owner, Key, URL, Status, Content string
	Changed, Livemode                             bool
}

// send makes a request such as "GET /path", with pairs of headers.
func (s *trialShop) send(request, body string, header ...string) (status int, text string) {
	s.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(s.waiting(), method, s.service.url+strings.TrimPrefix(path, s.service.url), strings.NewReader(body))
	s.must(err)
	r.Close = true // the service restarts
	r.Header.Set("Accept-Language", "en")
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	response, err := newVisitor().Do(r) // a step of the console needs its cookie after the redirect
	s.must(err)
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	s.must(err)
	return response.StatusCode, string(content)
}

func (s *trialShop) try(token, request, key string, body object) (status int, text string) {
	s.t.Helper()
	var content bytes.Buffer
	if body != nil {
		s.must(json.NewEncoder(&content).Encode(body))
	}
	if key == "" {
		key = rand.Text()
	}
	media := "application/json"
	if strings.HasSuffix(request, ":batch") {
		media = "application/x-ndjson"
	}
	return s.send(request, content.String(), "Authorization", "Bearer "+token, "Idempotency-Key", key, "Content-Type", media)
}

func (s *trialShop) api(token, request, key string, body object) (r reply) {
	s.t.Helper()
	status, text := s.try(token, request, key, body)
	if status >= 300 {
		s.t.Fatalf("%s: %d %s", request, status, text)
	}
	s.must(json.NewDecoder(strings.NewReader(text)).Decode(&r))
	return r
}

func yuan(amount string) object { return object{"amount": amount, "currency": "CNY"} }

// request uses the order's number as its key.
func (s *trialShop) request(token, order, amount string) reply {
	s.t.Helper()
	return s.api(token, "POST "+trialMerchant+"/payouts", order, object{"order_no": order, "money": yuan(amount), "reason": "shipping"})
}

func (s *trialShop) code(token, payout string) (code string) {
	s.t.Helper()
	if !s.live {
		return s.api(token, "GET "+trialMerchant+"/payouts/"+payout+"/sandbox-code", "", nil).Code
	}
	poll.Until(s.t, "the SMS arrives", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		code = s.codes[payout]
		return code != ""
	})
	return code
}

func (s *trialShop) confirm(token, payout string) (code string) {
	s.t.Helper()
	code = s.code(token, payout)
	s.api(token, "POST "+trialMerchant+"/payouts/"+payout+":confirm", "confirm-"+payout, object{"code": code})
	return code
}

func (s *trialShop) link(order string) string {
	s.t.Helper()
	return s.api(s.token, "GET "+trialMerchant+"/payouts/"+s.request(s.agent, order, "2.00").Payout+"/claim-link", "", nil).URL
}

func (s *trialShop) submit(path string, form url.Values, header ...string) (status int, text string) {
	s.t.Helper()
	return s.send("POST "+path, form.Encode(), append(header, "Content-Type", "application/x-www-form-urlencoded")...)
}

func (s *trialShop) claim(link string) (status int, text string) {
	s.t.Helper()
	rail := map[bool]string{false: "sandbox", true: "http"}[s.live]
	return s.submit(link, url.Values{"do": {"claim"}, "rail": {rail}, "kind": {"bank"}, "account": {"6222029999000011112"}, "name": {"Lin Yu"}})
}

var hiddenField = regexp.MustCompile(`<input type="hidden" name="([^"]+)" value="([^"]*)"`)

// lastStep fills in the pay form of the console or the panel, and returns its final button.
func (s *trialShop) lastStep(order string, header ...string) (press func() (int, string)) {
	s.t.Helper()
	path, form := "/console/pay?order="+order, url.Values{"amount": {"3.00"}, "reason": {"shipping"}, "do": {"ask"}}
	read := func(status int, page string) string {
		if status != http.StatusOK {
			s.t.Fatalf("%s: %d %s", path, status, page)
		}
		for _, field := range hiddenField.FindAllStringSubmatch(page, -1) {
			form.Set(field[1], field[2])
		}
		return page
	}
	read(s.send("GET "+path, "", header...))
	page := read(s.submit(path, form, header...))
	if button := regexp.MustCompile(`name="confirmation" value="([^"]+)"`).FindStringSubmatch(page); button != nil {
		form.Set("confirmation", button[1])
	}
	return func() (int, string) { return s.submit(path, form, header...) }
}

// bankPayments counts the payments in the bank's own book.
func (s *trialShop) bankPayments() int {
	book, _ := os.ReadFile(filepath.Join(s.dir, "bank.jsonl")) // there is none before the first payment
	references := map[string]bool{}
	for line := range bytes.Lines(book) {
		var p struct{ Reference string }
		s.must(json.Unmarshal(line, &p))
		references[p.Reference] = true
	}
	return len(references)
}
