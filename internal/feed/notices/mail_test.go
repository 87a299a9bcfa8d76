package notices_test

import (
	"bufio"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/feed/notices"
)

// postOffice is an SMTP server of one mail.
type postOffice struct {
	tls     *tls.Config       // that it offers
	answers map[string]string // to lines that begin so; others are taken
	after   string            // the answer to everything behind the mail; then it hangs up
}

// open is where it is, and what it is told until the connection ends.
func (p *postOffice) open(t *testing.T) (address string, told <-chan string) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	got := make(chan string, 1)
	go func() {
		c, err := l.Accept()
		if err != nil {
			return
		}
		got <- p.serve(c)
	}()
	return l.Addr().String(), got
}

func (p *postOffice) serve(c net.Conn) (all string) {
	defer func() { c.Close() }()
	r, inMail, taken := bufio.NewReader(c), false, false
	fmt.Fprint(c, "220 here\r\n")
	for {
		line, err := r.ReadString('\n')
		if err != nil {
			return all
		}
		all += line
		verb := strings.ToUpper(strings.TrimSpace(line))
		answer := "250 ok"
		for begin, other := range p.answers {
			if strings.HasPrefix(verb, begin) {
				answer = other
			}
		}
		switch {
		case inMail && verb != ".":
			continue
		case inMail:
			inMail, taken, answer = false, true, "250 taken"
		case taken && p.after != "":
			fmt.Fprint(c, p.after)
			return all
		case strings.HasPrefix(verb, "EHLO") && p.tls != nil:
			answer = "250-here\r\n250 STARTTLS"
		case verb == "STARTTLS":
			fmt.Fprint(c, "220 go on\r\n")
			c = tls.Server(c, p.tls)
			r = bufio.NewReader(c)
			continue
		case verb == "DATA":
			inMail, answer = true, "354 go on"
		case verb == "QUIT":
			fmt.Fprint(c, "221 bye\r\n")
			return all
		}
		fmt.Fprint(c, answer+"\r\n")
	}
}

func TestMail(t *testing.T) {
	address, got := (&postOffice{}).open(t)
	m, err := notices.NewMail(notices.MailOptions{Server: address, From: "Amends <ledger@shop.example>", To: []string{"a@shop.example", "b@shop.example"}})
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Send(t.Context(), notices.Message{Title: "有一笔打款待审批", Lines: []string{"m1 · P1\r\nBcc: c@shop.example"}}); err != nil {
		t.Fatal(err)
	}
	mail := <-got
	for _, want := range []string{"MAIL FROM:<ledger@shop.example>", "RCPT TO:<a@shop.example>", "RCPT TO:<b@shop.example>", "@shop.example>\r\n", "=?UTF-8?q?Amends:_"} {
		if !strings.Contains(mail, want) {
			t.Errorf("%q is not in\n%s", want, mail)
		}
	}
	header, body, _ := strings.Cut(mail, "\r\n\r\n")
	if strings.Contains(header, "Bcc") {
		t.Errorf("a line of the text is one of the header:\n%s", header)
	}
	if text, err := io.ReadAll(quotedprintable.NewReader(strings.NewReader(body))); !strings.Contains(string(text), "有一笔打款待审批") {
		t.Errorf("%v:\n%s", err, text)
	}
	for _, o := range []notices.MailOptions{
		{Server: "mail.shop.example:no", From: "a@shop.example", To: []string{"a@shop.example"}},
		{Server: "mail.shop.example", From: "nobody", To: []string{"a@shop.example"}},
		{Server: "smtp://mail.shop.example:587", From: "a@shop.example", To: []string{"a@shop.example"}},
		{Server: "me:secret@mail.shop.example:587", From: "a@shop.example", To: []string{"a@shop.example"}},
		{Server: "mail.shop.example", From: "a@shop.example"},
		{Server: "mail.shop.example", From: "a@shop.example", To: []string{"a@shop.example", "nobody"}},
	} {
		if _, err := notices.NewMail(o); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%+v: %v", o, err)
		}
	}
}

// Mail arrives at servers as they are, once.
func TestMailServers(t *testing.T) {
	own := httptest.NewTLSServer(nil) // with a certificate that nobody else knows
	defer own.Close()
	for _, tt := range []struct {
		name    string
		office  postOffice
		refused string // who does not get it
		fails   string
	}{
		{"rubbish behind the mail, as from smtp.qq.com", postOffice{after: "\x00\x00\x00\x1a\x00\x00\x00\n"}, "", ""},
		{"nothing but what a mail needs", postOffice{answers: map[string]string{"NOOP": "502 no", "RSET": "502 no"}}, "", ""},
		{"a certificate of its own, as Debian's Postfix", postOffice{tls: own.TLS}, "", ""},
		{"no way on for mail that asks for SMTPUTF8", postOffice{answers: map[string]string{
			"EHLO": "250-here\r\n250 SMTPUTF8", "MAIL FROM:<LEDGER@SHOP.EXAMPLE> SMTPUTF8": "550 5.6.7 SMTPUTF8 is required, but was not offered",
		}}, "", ""},
		{"somebody has left", postOffice{answers: map[string]string{"RCPT TO:<A@": "550 5.1.1 user unknown"}}, "a@shop.example", ""},
		{"everybody has left", postOffice{answers: map[string]string{"RCPT": "550 5.1.1 user unknown"}}, "", "user unknown"},
		{"a sender that is not the user", postOffice{answers: map[string]string{"MAIL": "501 mail from address must be same as authorization user"}}, "", "authorization user"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			address, told := tt.office.open(t)
			m, err := notices.NewMail(notices.MailOptions{Server: address, From: "ledger@shop.example", To: []string{"a@shop.example", "b@shop.example"}})
			if err != nil {
				t.Fatal(err)
			}
			err = m.Send(t.Context(), notices.Message{Title: "title", Lines: []string{"m1"}})
			some, _ := errors.AsType[*notices.Refused](err)
			switch {
			case tt.fails != "":
				if err == nil || some != nil || !strings.Contains(err.Error(), tt.fails) {
					t.Errorf("%v, want %s", err, tt.fails)
				}
			case tt.refused != "":
				if some == nil || !strings.Contains(some.Who, tt.refused) || strings.Contains(some.Who, "b@shop.example") {
					t.Errorf("%v, want that %s does not get it", err, tt.refused)
				}
			case err != nil:
				t.Error(err)
			}
			if mail := <-told; strings.Contains(mail, "\r\n.\r\n") != (tt.fails == "") {
				t.Errorf("it was told\n%s", mail)
			}
		})
	}
}
