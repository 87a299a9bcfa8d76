//go:build long

package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/domain"
)

// Three ordinary disputes go from complaint to outcome in the browser, and each leaves evidence
// that verifies without the ledger.
func TestDisputesInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := openDisputeShop(t)
	s.neverGotIt()
	s.promisedMore()
	s.agentPaidFriend()

	s.auditor.open(s.console + "/cases")
	s.auditor.see("#cases .empty")
	s.auditor.press(`.tabs a[href$="state=resolved"]`)
	s.auditor.picture("cases-resolved")
	if n := s.auditor.call(`() => String(document.querySelectorAll("#cases tbody tr").length)`); n != "3" {
		t.Errorf("%s cases are resolved, want 3", n)
	}
	// Paid: 12.30, 10.00 and its follow-up of 8.00, and 15.00, which was recovered.
	type wallet struct{ Available, Held string }
	var wallets []wallet
	if s.decode(&wallets, "wallet", "show"); len(wallets) != 1 || wallets[0] != (wallet{"469.70", "0.00"}) {
		t.Errorf("wallets: %+v", wallets)
	}
}

// neverGotIt: the customer complains through the receipt link, and the provider's receipt and the
// statement line prove the payment.
func (s *disputeShop) neverGotIt() {
	no := s.payAsAgent("o0", "12.30")
	s.importStatement(no, "12.30")
	link, err := s.platform.ClaimLink(s.t.Context(), no)
	s.must(err)
	customer := newPhone(s.chromium, s.t, safari)
	defer customer.close()
	customer.open(link.URL)
	customer.tap(`#dispute summary`)
	customer.fill(`#dispute-kind`, domain.DisputeNotReceived)
	customer.fill(`#dispute-text`, "我一直没有收到")
	customer.follow(`#dispute button`)
	customer.see(`#attach`)
	picture := filepath.Join(s.t.TempDir(), "余额明细.png")
	s.must(os.WriteFile(picture, []byte(screenshot(s.t, 3)), 0o600))
	s.must(chromedp.Do(customer, chromedp.SetUploadFiles(chromedp.CSS("#attach-file"), []string{picture})))
	customer.follow(`#attach button`)
	customer.audit("case-attached", `#files .file`)

	eve := s.auditor
	eve.open(s.console + "/cases")
	eve.await("#cases tbody a")
	eve.picture("cases-open")
	eve.press("#cases tbody a")
	eve.contains("#case", "我一直没有收到")
	eve.contains("#files", "余额明细.png")
	eve.await(`#receipt[data-status=attached]`)
	eve.await(`#statement-line[data-status=attached]`)
	eve.contains("#conclusion", "支付宝于", "day-1")
	receipt := eve.download(`#files [data-kind=receipt] a`)
	if !strings.HasPrefix(receipt, "%PDF") {
		s.t.Errorf("the receipt is not a PDF: %.40q", receipt)
	}
	const reason = "支付宝电子回单和对账单均显示已到账"
	eve.picture("case-not-received")
	eve.do("dismiss", "reason", reason)
	eve.contains("#outcome", reason)

	customer.open(link.URL)
	customer.audit("case-resolved", "#outcome-reason")
	s.checkEvidence(no, "%PDF", no)
}

// promisedMore: the platform enters the complaint with a chat screenshot, both sides reply, the
// owner pays the difference, and the outcome links that payout.
func (s *disputeShop) promisedMore() {
	no, chat := s.payAsAgent("o1", "10.00"), screenshot(s.t, 1)
	const complaint, answer, internal, reason = "客服答应补偿18元，只收到10元", "已核实聊天记录，同意补足差额", "林客服已口头警告", "商家已补足差额"
	admin := s.admin
	admin.open(s.console + "/search?q=o1")
	admin.press("#payouts tbody a")
	admin.unfold("#open-case")
	admin.do("dispute", "kind", domain.DisputeUnderpaid, "why", complaint, "side", "yes", "claimed", "8")
	admin.attach("聊天记录.png", chat)

	boss := s.owner
	boss.open(s.console + "/todo")
	boss.press(`#todo a[href^="/console/cases/"]`)
	boss.contains("#case", complaint)
	boss.see(`#files [data-kind=upload] a`)
	boss.do("reply", "text", answer)
	boss.do("reply", "text", internal, "internal", "yes")
	admin.do("reply", "text", "补足8元即可", "side", "yes")
	boss.press("#pay-follow-up")
	boss.picture("case-follow-up")
	boss.do("ask", "amount", "8.00", "reason", "shipping")
	boss.confirm()
	boss.await("#payment .sum .badge.good")
	followUp := boss.see("h1 small")

	admin.await("#f-follow_up")
	admin.picture("case-underpaid")
	admin.do("uphold", "reason", reason)
	admin.contains("#follow-up", followUp)
	file, copied := admin.download("#case-file"), admin.download("#customer-copy")
	for _, text := range []string{complaint, answer, reason, followUp} {
		if !strings.Contains(file, text) || !strings.Contains(copied, text) {
			s.t.Errorf("a document lacks %q:\n%s\n%s", text, file, copied)
		}
	}
	if !strings.Contains(file, internal) || strings.Contains(copied, internal) {
		s.t.Errorf("only the case file should have the internal reply:\n%s\n%s", file, copied)
	}
	for _, document := range []string{"file", "copy"} {
		admin.open(s.console + "/cases/" + domain.DisputeID(no, 1) + "/" + document)
		admin.picture("case-" + document)
	}
	s.checkEvidence(no, chat)
}

// agentPaidFriend: an auditor's finding becomes a case that the owner cannot close, a reveal shows
// whose account was paid, and the platform records the recovery.
func (s *disputeShop) agentPaidFriend() {
	const friend = "2088102175950001"
	no, proof := s.payAsAgent("o2", "15.00", "--payee", "alipay:"+friend), screenshot(s.t, 2)
	eve := s.auditor
	eve.open(s.console + "/findings?merchant=m1")
	eve.unfold("#raise")
	eve.do("raise", "finding", "F-1", "about", no, "why", "收款账户与订单不一致")
	eve.picture("findings")
	eve.press("#findings .open-case")
	eve.picture("case-open")
	eve.do("dispute", "kind", domain.DisputeWrongPayee, "claimed", "15")
	eve.contains("#case", "F-1")
	eve.contains("#conclusion", "lin")
	eve.attach("朋友圈.png", proof)
	if strings.Contains(eve.see("main"), friend) {
		s.t.Error("the case shows the whole account without a recorded access")
	}
	eve.unfold("#details")
	eve.press("#evidence")
	eve.do("reveal", "why", "核查 F-1")
	eve.contains("#revealed", friend)
	eve.picture("case-reveal")
	if events := string(s.run("events", "ls", "--type", "PersonalDataRevealed", "-o", "jsonl")); !strings.Contains(events, "核查 F-1") {
		s.t.Errorf("the access is not recorded:\n%s", events)
	}

	id, boss := domain.DisputeID(no, 1), s.owner
	boss.open(s.console + "/cases/" + id)
	boss.do("reply", "text", "客服已承认，款项已退回平台")
	boss.see("#not-yours")
	if boss.text(`button[value=dismiss], button[value=uphold]`) != "" {
		s.t.Error("the owner is offered to close the auditor's case")
	}
	if out, err := s.command(s.waiting(), "disputes", "resolve", no, "--as", "owner", "--outcome", "dismissed", "--why", "no").CombinedOutput(); err == nil || !strings.Contains(string(out), "DISPUTE_NOT_YOURS") {
		s.t.Errorf("the owner's attempt to close the case: %v\n%s", err, out)
	}

	admin := s.admin
	admin.open(s.console + "/search?q=" + id)
	admin.unfold("#resolve-more")
	admin.do("uphold", "reason", "款项打给了无关账户，已全额追回", "recovered", "15")
	admin.confirm()
	admin.contains("#recovered", "¥15.00")
	admin.picture("case-recovered")

	eve.open(s.console + "/findings")
	eve.unfold("#findings details")
	eve.do("finding", "why", "见 "+id)
	eve.confirm()
	eve.see("#findings .empty")
	s.checkEvidence(no, proof)
}
