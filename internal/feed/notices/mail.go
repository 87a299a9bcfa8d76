package notices

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/google/uuid"
	"github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/amends-ledger/amends/internal/network/callout"
)

// MailOptions say by which server mail goes, and to whom.
type MailOptions struct {
	Server         string // host or host:port; default port 587
	User, Password string // none: the server asks for none
	From           string
	To             []string
	Guard          *callout.Guard // limits the networks that Server may be in; nil for none
}

// Mail sends e-mail over SMTP, with TLS: STARTTLS, or from the beginning at port 465. A server
// of this machine may do without.
type Mail struct {
	o      MailOptions
	client *mail.Client
}

// NewMail checks the options; nobody is called.
func NewMail(o MailOptions) (*Mail, error) {
	if strings.ContainsAny(o.Server, "/@") { // an address with its scheme or a password: nobody would find that host, and the log would name it
		return nil, errors.New("server: must be HOST or HOST:PORT")
	}
	host, port := o.Server, mail.DefaultPortTLS
	if at := strings.LastIndexByte(o.Server, ':'); at >= 0 {
		n, err := strconv.Atoi(o.Server[at+1:])
		if err != nil || n < 1 || n > 65_535 {
			return nil, errors.New("server: must be HOST or HOST:PORT")
		}
		host, port = o.Server[:at], n
	}
	settings := []mail.Option{mail.WithPort(port), mail.WithTimeout(sendTimeout)}
	switch {
	case port == mail.DefaultPortSSL:
		settings = append(settings, mail.WithSSL())
	case callout.Loopback(host):
		settings = append(settings, mail.WithTLSPolicy(mail.TLSOpportunistic))
		if o.User == "" {
			// Debian's Postfix offers TLS with a certificate that it made itself. It would take the
			// mail without TLS too, and there is no password that somebody else could get.
			settings = append(settings, mail.WithTLSConfig(&tls.Config{ServerName: host, MinVersion: tls.VersionTLS12, InsecureSkipVerify: true}))
		}
	default:
		settings = append(settings, mail.WithTLSPolicy(mail.TLSMandatory))
	}
	auth := mail.SMTPAuthAutoDiscover
	if o.Guard != nil {
		dialer := &net.Dialer{Control: o.Guard.Control}
		dial := dialer.DialContext
		if port == mail.DefaultPortSSL {
			// The library takes a connection that it did not dial for unencrypted, and would then
			// discover no mechanism that sends the password.
			dial, auth = (&tls.Dialer{NetDialer: dialer}).DialContext, mail.SMTPAuthLogin
		}
		settings = append(settings, mail.WithDialContextFunc(dial))
	}
	if o.User != "" {
		settings = append(settings, mail.WithSMTPAuth(auth), mail.WithUsername(o.User), mail.WithPassword(o.Password))
	}
	client, err := mail.NewClient(host, settings...)
	if err != nil {
		return nil, fmt.Errorf("server: %w", err)
	}
	m := &Mail{o: o, client: client}
	if _, err := m.message(Message{Title: "check"}); err != nil {
		return nil, err
	}
	return m, nil
}

func (m *Mail) message(of Message) (*mail.Msg, error) {
	out := mail.NewMsg()
	if err := out.From(m.o.From); err != nil {
		return nil, fmt.Errorf("from: %q is not an email address", m.o.From)
	}
	if len(m.o.To) == 0 {
		return nil, errors.New("to: at least one recipient is required")
	}
	if err := out.To(m.o.To...); err != nil {
		return nil, errors.New("to: invalid email address in the list")
	}
	from := strings.TrimRight(m.o.From, "> ")
	out.SetMessageIDWithValue(uuid.NewString() + "@" + from[strings.LastIndexByte(from, '@')+1:]) // the library's would name this machine
	out.SetDate()
	out.Subject("Amends: " + of.Title)
	out.SetBodyString(mail.TypeTextPlain, of.Text(maxText)+"\n")
	return out, nil
}

// Send implements Channel.
func (m *Mail) Send(ctx context.Context, of Message) error {
	out, err := m.message(of)
	if err != nil {
		return err
	}
	server, err := m.client.DialToSMTPClientWithContext(ctx)
	if err != nil {
		return errors.New(short(err.Error()))
	}
	defer server.Close()
	var refused error
	if err = server.UpdateDeadline(sendTimeout); err == nil { // some look long at a mail before they take it
		refused, err = handOver(server, out)
	}
	if err != nil {
		return errors.New(short(err.Error()))
	}
	// It has the mail, whatever it says from here on: QQ's server answers with rubbish, others with
	// nothing. To take that for a failure would send the mail again and again.
	_ = server.UpdateDeadline(farewell)
	_ = server.Quit()
	if refused != nil {
		return &Refused{short(refused.Error())}
	}
	return nil
}

// farewell bounds the wait for an answer that changes nothing.
const farewell = 2 * time.Second

// handOver gives a server a mail for all whom it knows, and tells whom it refused. The library's own
// way gives it to nobody then: who has left the house would keep notices from all others. It also
// asks for more than a mail needs (NOOP, RSET), which some servers don't know.
func handOver(server *smtp.Client, m *mail.Msg) (refused, err error) {
	from, err := m.GetSender(false)
	if err != nil {
		return nil, err
	}
	to, err := m.GetRecipients()
	if err != nil {
		return nil, err
	}
	// Headers are encoded, so that only an address can need SMTPUTF8 (RFC 6531). A mail that asks for it
	// without need may come back from the first server on its way that does not have it.
	server.SkipSMTPUTF8(!strings.ContainsFunc(from+strings.Join(to, ""), func(c rune) bool { return c > unicode.MaxASCII }))
	if err := server.Mail(from); err != nil {
		return nil, fmt.Errorf("from %s: %w", from, err)
	}
	taken := 0
	for _, one := range to {
		if err := server.Rcpt(one); err != nil {
			refused = errors.Join(refused, fmt.Errorf("to %s: %w", one, err))
		} else {
			taken++
		}
	}
	if taken == 0 {
		return nil, refused
	}
	body, err := server.Data()
	if err != nil {
		return nil, err
	}
	if _, err := m.WriteTo(body); err != nil { // not closed: half a mail would be taken for a whole one
		return nil, err
	}
	return refused, body.Close()
}
