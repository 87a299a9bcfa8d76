package cli

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/textproto"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

// guideSetups prepare what the commands in a section of docs/operating assume.
var guideSetups = map[string]func(*guideShell){
	"capacity.md/Throughput":             func(*guideShell) {},
	"history.md/Try limits on past data": (*guideShell).newLedger,
	"backup.md/Continuous backup": func(g *guideShell) {
		address := "'" + s3test.New(g.t).Address("amends") + "'"
		g.replace("'s3://backups/amends?region=us-east-1'", address)
		g.replace("s3://backups/amends", address)
	},
	"cluster.md/NATS JetStream": func(g *guideShell) {
		g.newLedger()
		g.replace("nats://n1:4222,n2:4222,n3:4222", natstest.New(g.t).URL)
	},
	"cluster.md/KurrentDB": func(g *guideShell) {
		g.newLedger()
		address := strings.Replace(kurrenttest.New(g.t, 3).URL(), "esdb", "kurrentdb", 1)
		g.replace("kurrentdb://USER:PASSWORD@n1:2113,n2:2113,n3:2113", "'"+address+"'")
	},
	"cluster.md/Migration to another event store": func(g *guideShell) {
		g.replace("nats://n1:4222", natstest.New(g.t).URL)
	},
	"cluster.md/Several nodes": func(g *guideShell) {
		g.replace("postgres://amends@pg/ledger", "'"+projtest.PostgresURL(g.t)+"'")
		store := natstest.New(g.t).URL
		g.run("amends store copy --to " + store)
		g.replace("nats://n1:4222,n2:4222,n3:4222", store)
		g.replace("--listen 0.0.0.0:8787", "--listen "+g.listen)
		roots := selfsigned.Write(g.t, filepath.Join(g.dir, "cert.pem"), filepath.Join(g.dir, "key.pem"))
		g.url, g.client.Transport = "https://"+g.listen, &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}
	},
	"monitor.md/During an incident": func(g *guideShell) {
		if _, err := exec.LookPath("curl"); err != nil {
			g.t.Skip("skipped: curl is not installed")
		}
		g.start("amends serve", g.serving)
		g.replace("http://127.0.0.1:8787", g.url)
	},
	"notices.md/From the command line": func(g *guideShell) {
		g.write("wecom.address", g.fakeProvider()+"/wecom?key=693a91f6")
		g.write("mail.password", "password")
		g.replace("server=smtp.qq.com:465", "server="+fakeMailServer(g.t))
	},
	"wechat.md/From the command line": func(g *guideShell) {
		g.writeRailKeys()
		g.replace("amends rails add wechat", "amends rails add wechat --keep-top-ups --set address="+g.fakeProvider())
		g.replace("confirm=https://shop.example", "confirm=https://shop.example") // a link that is never fetched
	},
	"alipay.md/From the command line": func(g *guideShell) {
		g.writeRailKeys()
		g.replace("amends rails add alipay", "amends rails add alipay --keep-top-ups --set address="+g.fakeProvider())
	},
	"bank.md/From the command line": func(g *guideShell) {
		g.replace("amends rails add http --set address=https://bank.example/api", "amends rails add http --keep-top-ups --set address="+g.fakeProvider())
		g.write("bank.token", "0123456789abcdef")
	},
	"bank.md/Rehearse a return":      func(g *guideShell) { g.payAtExampleBank(true) },
	"rails.md/From the command line": (*guideShell).connectBank,
	"rails.md/Statements":            (*guideShell).connectBank,
	"workers.md/Start a worker": func(g *guideShell) {
		g.connectBank()
		server := natstest.New(g.t).URL
		g.start("amends serve --nats "+server, g.serving)
		g.replace("nats://127.0.0.1:4222", server)
		conn, err := nats.Connect(server)
		if err != nil {
			g.t.Fatal(err)
		}
		g.t.Cleanup(conn.Close)
		js, err := conn.JetStream()
		if err != nil {
			g.t.Fatal(err)
		}
		g.working = func() bool {
			info, err := js.ConsumerInfo("AMENDS_JOBS", "http")
			return err == nil && info.NumWaiting > 0
		}
	},
	"sms.md/From the command line": func(g *guideShell) {
		g.write("sms.secret", "secret")
		g.replace("sms add aliyun", "sms add aliyun --set address="+g.fakeProvider())
	},
}

func (g *guideShell) newLedger() { g.env = append(g.env, "AMENDS_HOME="+filepath.Join(g.dir, "new")) }

func (g *guideShell) connectBank() {
	g.write("bank.token", "0123456789abcdef")
	g.run("amends rails add http --keep-top-ups --set address=" + g.fakeProvider() + " --set token=file:" + filepath.Join(g.dir, "bank.token"))
}

// fakeProvider returns the address of a bank without payments, a WeCom bot and Alibaba Cloud's
// SMS API. It checks no signatures: the adapters' own tests do.
func (g *guideShell) fakeProvider() string {
	mux := http.NewServeMux()
	respond := func(pattern string, status int, body string) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
			fmt.Fprintln(w, body)
		})
	}
	respond("GET /balances", http.StatusOK, `{"balances":[{"available":"1000.00","currency":"CNY"}]}`)
	respond("GET /payments/", http.StatusNotFound, `{"code":"payment_not_found"}`)
	respond("GET /statements/", http.StatusOK, "reference,outcome,amount,currency,rail_id,code,settled_at")
	respond("POST /wecom", http.StatusOK, `{"errcode":0}`)
	respond("/{$}", http.StatusOK, `{"Code":"OK","BizId":"1"}`)
	server := httptest.NewServer(mux)
	g.t.Cleanup(server.Close)
	return server.URL
}

// fakeMailServer returns the address of an SMTP server that accepts any login and any mail.
func fakeMailServer(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	serve := func(c *textproto.Conn) {
		defer c.Close()
		for reply := "220 ready"; c.PrintfLine("%s", reply) == nil; {
			line, err := c.ReadLine()
			if err != nil {
				return
			}
			switch verb, _, _ := strings.Cut(line, " "); verb {
			case "EHLO":
				reply = "250-ready\r\n250 AUTH CRAM-MD5"
			case "AUTH":
				reply = "235 accepted"
			case "DATA":
				_ = c.PrintfLine("354 continue") // the next read reports a closed connection
				_, _ = c.ReadDotBytes()
				reply = "250 ok"
			case "QUIT":
				reply = "221 bye"
			default:
				reply = "250 ok"
			}
		}
	}
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go serve(textproto.NewConn(c))
		}
	}()
	return l.Addr().String()
}

// writeRailKeys writes the keys and certificates that WeChat Pay and Alipay would issue.
func (g *guideShell) writeRailKeys() {
	check := func(err error) {
		if err != nil {
			g.t.Fatal(err)
		}
	}
	write := func(name, kind string, der []byte, err error) {
		check(err)
		g.write(name, string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})))
	}
	merchant, err := rsa.GenerateKey(rand.Reader, 2048)
	check(err)
	provider, err := rsa.GenerateKey(rand.Reader, 2048)
	check(err)
	for _, name := range []string{"apiclient_key.pem", "alipay.key"} {
		der, err := x509.MarshalPKCS8PrivateKey(merchant)
		write(name, "PRIVATE KEY", der, err)
	}
	der, err := x509.MarshalPKIXPublicKey(provider.Public())
	write("pub_key.pem", "PUBLIC KEY", der, err)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "test"}, NotAfter: time.Now().AddDate(1, 0, 0)}
	for name, key := range map[string]*rsa.PrivateKey{
		"appCertPublicKey.crt": merchant, "alipayCertPublicKey_RSA2.crt": provider, "alipayRootCert.crt": provider,
	} {
		der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), provider)
		write(name, "CERTIFICATE", der, err)
	}
}
