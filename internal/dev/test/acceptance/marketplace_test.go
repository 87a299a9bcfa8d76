//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/shopspring/decimal"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// marketplace is a reader of docs/marketplace.md, and then of docs/merchant-changes.md.
type marketplace struct {
	*liveShop
	blocks    []string // that are still to be pasted
	functions string
	backend   *client.Client // with the guide's API key
}

func shellBlocks(t *testing.T, folder string) (blocks []string) {
	for _, page := range []string{"marketplace.md", "merchant-changes.md"} {
		text, err := os.ReadFile(filepath.Join("../../../..", folder, page))
		if err != nil {
			t.Fatal(err)
		}
		blocks = append(blocks, codeBlocks(string(text), "sh")...)
	}
	return blocks
}

// paste runs the guide's next block, which must contain a text, and returns what it prints.
func (m *marketplace) paste(about string) string {
	m.t.Helper()
	block := m.blocks[0]
	if m.blocks = m.blocks[1:]; !strings.Contains(block, about) {
		m.t.Fatalf("the next block is not about %q:\n%s", about, block)
	}
	sh := exec.CommandContext(m.waiting(), "sh", "-euc", m.functions+block)
	sh.Dir = m.dir
	sh.Env = append(m.command(m.t.Context()).Env, "PATH="+m.dir+"/bin:"+os.Getenv("PATH"), "LEDGER_URL="+m.service.url, "BANK_URL="+m.bank, "SMS_URL="+m.receiver)
	out, err := sh.CombinedOutput()
	if err != nil || bytes.Contains(out, []byte("curl: (")) { // a pipe hides curl's status
		m.t.Fatalf("%v\n%s\n%s", err, block, out)
	}
	return string(out)
}

func (m *marketplace) clientWith(token string) *client.Client {
	c, err := client.New(m.service.url, client.Options{Tokens: client.Token(strings.TrimSpace(token)), Patience: hangTimeout})
	m.must(err)
	return c
}

// request stores an order of 80.00, and requests 10.00 for it.
func (m *marketplace) request(merchant, actor, order string) (string, error) {
	shop := m.backend.Merchant(merchant)
	facts := types.OrderFacts{State: "completed", Customer: "buyer-" + order, Total: inYuan("80.00"), PlacedAt: new(time.Now()), Payee: "bank:6222021200079197, Lin Yu"}
	m.must(shop.PutOrder(m.t.Context(), order, facts))
	receipt, err := shop.RequestPayout(m.t.Context(), types.PayoutRequest{OrderNo: order, Money: inYuan("10.00"), Reason: "shipping"}, client.As(actor))
	return receipt.Value.PayoutNo, err
}

func (m *marketplace) confirm(merchant, actor, no string) {
	m.t.Helper()
	m.ok(m.backend.Merchant(merchant).Confirm(m.t.Context(), no, m.code("", no), client.As(actor)))
	m.await(merchant, no, "PAID")
}

func (m *marketplace) pay(merchant, actor, order string) string {
	m.t.Helper()
	no, err := m.request(merchant, actor, order)
	m.must(err)
	m.confirm(merchant, actor, no)
	return no
}

func (m *marketplace) await(merchant, no, status string) {
	poll.Until(m.t, no+" is "+status, func() bool {
		p, err := m.backend.Merchant(merchant).Payout(m.t.Context(), no)
		return err == nil && p.Status == status
	})
}

// payoutIn returns the first payout that a block's output names.
func (m *marketplace) payoutIn(out string) string {
	return regexp.MustCompile(`"payout_no": ?"(P\w+)"`).FindStringSubmatch(out)[1]
}

// bankBook is the latest line of each payment in the bank's own book.
func (m *marketplace) bankBook() map[string]map[string]any {
	book := map[string]map[string]any{}
	for line := range bytes.Lines(m.read("bank.jsonl")) {
		var payment map[string]any
		m.must(json.Unmarshal(line, &payment))
		book[payment["reference"].(string)] = payment
	}
	return book
}

// comesBack books a return at the bank, which reports it by a signed callback.
func (m *marketplace) comesBack(no string) {
	payment := m.bankBook()[no]
	payment["state"], payment["code"] = "returned", "bank_error"
	line, err := json.Marshal(payment)
	m.must(err)
	book, err := os.OpenFile(filepath.Join(m.dir, "bank.jsonl"), os.O_APPEND|os.O_WRONLY, 0)
	m.must(err)
	m.ok(book.Write(append(line, '\n')))
	m.must(book.Close())

	body, now := fmt.Appendf(nil, `{"type":"payment.updated","data":%s}`, line), time.Now()
	signer, err := standardwebhooks.NewWebhook(gatewaySecret)
	m.must(err)
	signature, err := signer.Sign("return-"+no, now, body)
	m.must(err)
	r, err := http.NewRequestWithContext(m.t.Context(), http.MethodPost, m.service.url+"/v1/rails/http/callbacks", bytes.NewReader(body))
	m.must(err)
	r.Header = http.Header{
		"Content-Type": {"application/json"}, "Webhook-Id": {"return-" + no}, "Webhook-Signature": {signature},
		"Webhook-Timestamp": {strconv.FormatInt(now.Unix(), 10)},
	}
	response, err := http.DefaultClient.Do(r)
	m.must(err)
	m.must(response.Body.Close())
}

func (m *marketplace) unpaid() (all []string) {
	queue, err := m.backend.Queue(m.t.Context(), "unpaid", client.Page{})
	m.must(err)
	for _, task := range queue.Tasks {
		all = append(all, task.Merchant+" "+task.OrderNo)
	}
	slices.Sort(all)
	return all
}

func (m *marketplace) wantUnpaid(want ...string) {
	m.t.Helper()
	if got := m.unpaid(); !slices.Equal(got, want) {
		m.t.Fatalf("the platform lists the unpaid customers of %q, want %q", got, want)
	}
}

// stopsOutlast repeats the guide's sync calls after each stop. By now, tea has changed its owner.
func (m *marketplace) stopsOutlast(syncs string) {
	sh := func(script string) string {
		m.blocks = []string{script}
		return m.paste("")
	}
	const state = `api /merchants/tea | jq -c '[.profile, .service, .owner]'; api /merchants/tea/agents | jq -c .agents`
	const owner = " -H 'Amends-Actor: owner'"
	sh(`sed 's/^name: .*/name: strict/' policy.yaml > strict.yaml; amends policy publish strict.yaml`)
	for _, stop := range []string{
		`/owner -X PUT --json '{"id":"wang","phone":"+8613800138001"}'`, // in whose name the guide syncs
		"/quotas/amy:disable -X POST" + owner,
		`/agents/amy -X PATCH --json '{"permissions":[]}'` + owner,
		"/quotas/amy -X DELETE" + owner,
		"/agents/amy -X DELETE" + owner,
		"/service:suspend -X POST" + owner,
		"/service -X DELETE" + owner,
		` -X PATCH --json '{"wallet_open":false}'`,
		` -X PATCH --json '{"policy":"strict"}'`,
		"/suspension -X POST",
		`/owner -X PUT --json '{"id":"li","phone":"+8613700137000"}'`,
	} {
		sh("api /merchants/tea" + stop)
		before := sh(state)
		sh("set +e; exec 2> /dev/null\n" + syncs + "true") // a refusal must not spare the later calls
		if after := sh(state); after != before {
			m.t.Errorf("after %s, a sync changed\n%s to\n%s", stop, before, after)
		}
	}
}

// TestMarketplaceGuide pastes the guide. Between its blocks, staff work through the guide's API key.
func TestMarketplaceGuide(t *testing.T) {
	t.Parallel()
	for _, program := range []string{"sh", "curl", "jq"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("skipped: there is no " + program)
		}
	}
	m, ctx := &marketplace{liveShop: newLiveShop(t), blocks: shellBlocks(t, "docs")}, t.Context()
	if !slices.Equal(m.blocks, shellBlocks(t, "docs/zh")) {
		t.Error("the translation has other commands")
	}
	self, err := os.Executable()
	m.must(err)
	m.must(os.Mkdir(filepath.Join(m.dir, "bin"), 0o700))
	m.must(os.Symlink(self, filepath.Join(m.dir, "bin", "amends")))
	m.write("bank.secret", []byte(gatewaySecret))
	m.write("sms.secret", []byte(gatewaySecret))
	m.service = m.serve("--nats", "off")

	if out := m.paste("policy publish"); strings.Contains(out, "recommended") || strings.Contains(out, "agreement_version is") {
		t.Errorf("the guide's policy lacks something:\n%s", out)
	}
	m.paste("token issue")
	m.functions, m.blocks = m.blocks[0], m.blocks[1:]
	m.paste("rails add")
	m.service.stop()
	m.service = m.serve("--nats", "off")
	m.backend = m.clientWith(string(m.read("backend.key")))
	syncs := strings.Join(m.blocks[:4], "")
	m.paste("register_merchant tea")
	m.paste("/quotas/amy")
	m.paste("sync_limits")
	m.paste("/orders/1001")
	m.paste("wallet/credits")

	out := m.paste(":approve")
	if !strings.Contains(out, `{"kind":"approval","amount":"30.00"}`) {
		t.Errorf("the owner's To do: %s", out)
	}
	first := m.payoutIn(out)
	m.blocks[0] = "PAYOUT=" + first + " CODE=" + m.code("", first) + "\n" + m.blocks[0]
	m.paste(":confirm")
	m.await("tea", first, "PAID")

	m.comesBack(first)
	m.await("tea", first, "RETURNED")
	m.wantUnpaid("tea 1001")
	replacement := m.payoutIn(m.paste("new_account"))
	m.ok(m.backend.Merchant("tea").Approve(ctx, replacement, "", client.As("owner/wang")))
	m.confirm("tea", "agent/amy", replacement)
	m.wantUnpaid()
	if payment := fmt.Sprint(m.bankBook()[replacement]); !strings.Contains(payment, "6200000000000013") {
		t.Errorf("the replacement did not go to the new account: %s", payment)
	}

	m.paste("/sms-cover")
	if tea, err := m.backend.Merchant("tea").Get(ctx); err != nil || tea.SMSCover == nil {
		t.Errorf("the guide sets no cover: %v", err)
	}

	m.pay("books", "owner/zhao", "2001")
	m.paste("individual")
	if _, err := m.request("books", "owner/zhao", "2002"); !client.IsRefusal(err) {
		t.Errorf("a request of a merchant that is not eligible: %v", err)
	}

	waiting, err := m.request("tea", "owner/wang", "1002")
	m.must(err)
	code := m.code("", waiting)
	m.paste("/owner -X PUT")
	for _, actor := range []string{"owner/wang", "agent/wang", "owner/li"} {
		if _, err := m.backend.Merchant("tea").Confirm(ctx, waiting, code, client.As(actor)); err == nil {
			t.Errorf("%s used the former owner's code", actor)
		}
	}
	m.wantUnpaid("tea 1002")
	m.pay("tea", "owner/li", "1002")

	returning := m.pay("toys", "owner/chen", "3001")
	toys, asChen := m.backend.Merchant("toys"), client.As("owner/chen")
	m.ok(toys.AddAgent(ctx, types.Operator{ID: "dan", Phone: "+8613900139002"}, asChen))
	m.ok(toys.GrantPermissions(ctx, "dan", []string{"view", "initiate", "export"}, asChen))
	m.ok(toys.SetQuota(ctx, "dan", types.QuotaPut{PerPayout: new(inYuan("50.00"))}, asChen))
	cancelled, err := m.request("toys", "agent/dan", "3002")
	m.must(err)
	if out := m.paste("/outstanding"); strings.Count(out, "WORK_OUTSTANDING") != 2 || !strings.Contains(out, "Unpaid customers: 1 (10.00 CNY)") {
		t.Errorf("closing and emptying must both warn:\n%s", out)
	}
	m.wantUnpaid("toys 3002")
	m.comesBack(returning)
	m.await("toys", returning, "RETURNED")
	m.wantUnpaid("toys 3001", "toys 3002")
	m.confirm("toys", "owner/platform-sun", m.payoutIn(m.paste("RETURNED")))
	if _, err := m.request("toys", "agent/dan", "3003"); !client.IsRefusal(err) || !strings.Contains(err.Error(), "PERMISSION_MISSING") {
		t.Errorf("a request by an agent of the merchant that has left: %v", err)
	}
	m.wantUnpaid("toys 3002")
	m.run("payouts", "close", cancelled, "--merchant", "toys", "--as", "platform", "--why", "paid by the merchant")
	m.wantUnpaid()
	if len(m.blocks) > 0 {
		t.Errorf("not pasted: %q", m.blocks)
	}

	paid := map[string]decimal.Decimal{}
	for _, payment := range m.bankBook() {
		if merchant := payment["merchant"].(string); payment["state"] == "paid" {
			paid[merchant] = paid[merchant].Add(decimal.RequireFromString(payment["amount"].(string)))
		}
	}
	for merchant, want := range map[string]struct{ paid, left string }{"tea": {"40.00", "460.00"}, "books": {"10.00", "490.00"}, "toys": {"10.00", "0.00"}} {
		about, err := m.backend.Merchant(merchant).Get(ctx)
		m.must(err)
		if got := paid[merchant].StringFixed(2); got != want.paid || about.Available.Amount != want.left || about.Held.Amount != "0.00" {
			t.Errorf("%s: the bank paid %s, and the wallet has %s with %s held; want %+v", merchant, got, about.Available.Amount, about.Held.Amount, want)
		}
	}
	m.stopsOutlast(syncs)
	m.run("fsck")
	m.run("projections", "verify")
}
