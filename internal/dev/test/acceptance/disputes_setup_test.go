//go:build long

package acceptance

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

// disputeShop is a service that pays through the fake Alipay, and the people who settle its disputes.
type disputeShop struct {
	claimShop
	chromium              context.Context
	console               string
	admin, auditor, owner *person
}

func openDisputeShop(t *testing.T) *disputeShop {
	s := &disputeShop{chromium: startChromium(t), claimShop: claimShop{installation: install(t)}}
	s.run("policy", "publish", s.write("policy.yaml", s.run("policy", "show", "--template")))
	s.run("merchant", "register", "m1", "--name", "青禾茶叶旗舰店", "--mode", "POP-SOP", "--phone", "13800138000", "--self-after-sales", "--wallet-open")
	for _, line := range []string{
		"service open --agreement 1.1", "wallet credit 500.00 --reference top-up", "sms-exempt set 20",
		"agent add lin --phone 13900139001", "agent grant lin", "quota set lin --suggested",
	} {
		s.run(strings.Fields(line)...)
	}
	table := []byte("order_no,customer,payee,total,currency,placed_at\n")
	for n := range 3 {
		table = fmt.Appendf(table, "o%d,buyer-%[1]d,alipay:208810217595303%[1]d,300.00,CNY,%s\n", n, time.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	}
	s.run("orders", "import", s.write("orders.csv", table), "--merchant", "m1")
	s.addAlipay(false)
	listen := port.Of(t).Address()
	s.write("home/amends.yaml", fmt.Appendf(nil, "claims:\n  url: http://%s\n  listen: %[1]s\n", listen))
	s.service = s.serve("--nats", "off")
	s.console = s.service.url + "/console"
	api, err := client.New(s.service.url, client.Options{Tokens: client.Token((&shop{installation: s.installation}).token("platform", "shop"))})
	s.must(err)
	s.platform = api.Merchant("m1")

	// Everybody logs in with a password, from an invitation.
	s.admin = s.join(string(bytes.TrimSpace(s.run("user", "invite", "platform", "admin", "--url", s.service.url))), "admin", desk)
	invite := func(pairs ...string) string {
		s.admin.open(s.console + "/platform/people")
		s.admin.do("invite", pairs...)
		return s.admin.see("#link")
	}
	s.auditor = s.join(invite("role", "auditor", "account", "eve"), "eve", desk)
	s.owner = s.join(invite("role", "owner", "of", "m1"), "boss", phone)
	return s
}

func (s *disputeShop) join(link, name string, size screen) *person {
	p := newPerson(s.t, s.chromium, size)
	p.open(link)
	p.join(name)
	return p
}

// payAsAgent pays for an order, with the owner's approval and an SMS code if they are needed.
func (s *disputeShop) payAsAgent(order, amount string, args ...string) string {
	s.t.Helper()
	var receipt struct {
		No     string `json:"payout_no"`
		Status string
	}
	s.decode(&receipt, append([]string{"request", "--as", "agent/lin", "--order", order, "--amount", amount, "--reason", "shipping"}, args...)...)
	if receipt.Status == "AWAITING_APPROVAL" {
		s.run("approve", receipt.No, "--as", "owner")
		var inbox []struct{ Code string }
		poll.Until(s.t, "the agent has a code", func() bool {
			s.decode(&inbox, "inbox")
			return len(inbox) > 0
		})
		s.run("confirm", receipt.No, inbox[0].Code, "--as", "agent/lin")
	}
	(&shop{installation: s.installation}).awaitPaid(receipt.No)
	return receipt.No
}

func (s *disputeShop) importStatement(no, amount string) {
	s.t.Helper()
	table := fmt.Appendf(nil, "reference,outcome,amount,settled_at\n%s,paid,%s,%s\n", no, amount, time.Now().UTC().Format(time.RFC3339))
	s.run("statement", "import", s.write("statement.csv", table), "--rail", "alipay", "--id", "day-1")
}

// screenshot is a PNG file, a different one for each n.
func screenshot(t *testing.T, n int) string {
	var file bytes.Buffer
	if err := png.Encode(&file, image.NewGray(image.Rect(0, 0, 40, 40+n))); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

var attachmentContent = regexp.MustCompile(`(?m)^content (\S+)$`)

// checkEvidence has the auditor download a payout's evidence, and verifies it where there is no
// ledger. Each of want must be part of an attachment, and a change to any attachment must be noticed.
func (s *disputeShop) checkEvidence(no string, want ...string) {
	s.t.Helper()
	eve, offline := s.auditor, install(s.t)
	eve.open(s.console + "/records/" + no + "/evidence")
	key := offline.write("ledger.key", []byte(eve.see("#public-key")))
	offline.run("verify", offline.write("plain.txt", []byte(eve.save("download"))), "--key", key)
	file := eve.save("reveal_file", "why", "结案归档")
	offline.run("verify", offline.write("full.txt", []byte(file)), "--key", key, "--extract", "files")
	if !strings.Contains(file, "DisputeResolved") {
		s.t.Errorf("the evidence of %s lacks the outcome", no)
	}

	var extracted []string
	names, err := filepath.Glob(filepath.Join(offline.dir, "files", "*"))
	s.must(err)
	for _, name := range names {
		content, err := os.ReadFile(name)
		s.must(err)
		extracted = append(extracted, string(content))
	}
	for _, part := range want {
		if !slices.ContainsFunc(extracted, func(content string) bool { return strings.Contains(content, part) }) {
			s.t.Errorf("none of the attachments %v of %s has %.40q", names, no, part)
		}
	}

	contents := attachmentContent.FindAllStringSubmatch(file, -1)
	if len(contents) < len(want) {
		s.t.Fatalf("the evidence of %s has %d attachments, want at least %d", no, len(contents), len(want))
	}
	for _, line := range contents {
		content, err := base64.StdEncoding.DecodeString(line[1])
		s.must(err)
		content[len(content)/2] ^= 1
		changed := strings.Replace(file, line[1], base64.StdEncoding.EncodeToString(content), 1)
		out, err := offline.command(s.waiting(), "verify", offline.write("changed.txt", []byte(changed)), "--key", key).CombinedOutput()
		if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != exitEvidenceRefused {
			s.t.Errorf("evidence of %s with a changed attachment: %v\n%s", no, err, out)
		}
	}
}

const exitEvidenceRefused = 8
