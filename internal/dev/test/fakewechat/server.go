// Package fakewechat is a strict fake of WeChat on loopback: WeChat Pay's transfers, a service
// account's web authorization and JS-SDK, and a stand-in for the bridge of WeChat's browser.
package fakewechat

import (
	"bytes"
	"crypto"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/wechatpay-apiv3/wechatpay-go/utils"

	"github.com/amends-ledger/amends/rails"
)

// The merchant's credentials.
const (
	Merchant  = "1900001109"
	App       = "wxf636efh567hg4356"
	AppSecret = "5f1e0c9a7b3d48e6a2c4f60817d9b3ae"
	Serial    = "7132D72A03E93CDDF8C03BBD1F37EEDF"
	APIKey    = "0123456789abcdefghijklmnopqrstuv"
	KeyID     = "PUB_KEY_ID_0119000011092024000000000000"
)

// Payees.
const (
	OpenID  = "o-MYE42l80oelYMDE34nYD456Xoy"
	Closed  = "o-closed000000000000000000000" // this payee's account can't take money
	Foreign = "o-foreign00000000000000000000" // an openid of another appid
	Holder  = "李四"                            // the real name of every payee
)

const (
	certID = "5157F09EFDC096DE15EBE81A47057A72" // of the fake's certificate
	bills  = "/v3/fund-app/mch-transfer/transfer-bills"
)

// Server is a fake of WeChat Pay: it checks the signature of each request and what is in it,
// signs its answers, and keeps a book. Its payees confirm at the second query, or through the
// bridge once a domain is registered.
//
// It follows these pages of pay.weixin.qq.com/doc/v3/merchant/: 4012716434 and 4014399371 (orders),
// 4012716437 (query), 4012716458 (cancellation), 4013774589 (scene 1011), 4013747667 (limits) and
// 4013778940 (FAQ, with the error messages). Where the FAQ gives a message without its code, and for
// a cancellation that comes too late, the code is our assumption.
type Server struct {
	*httptest.Server
	PublicKey string // WeChat's, PEM
	Certs     bool   // it signs with a platform certificate instead of the public key
	// RequestID is the Request-ID header of every response (core/consts of wechatpay-go).
	RequestID string
	// Answer, if set, answers instead: with a status, a body, and whether it is signed.
	Answer func(r *http.Request) (status int, body string, signed bool)
	// Object, if set, may refuse an order with a code. It is called with Mu held.
	Object func(no string) (status int, code, message string)

	t      testing.TB
	theirs *rsa.PrivateKey
	ours   *rsa.PublicKey
	cert   []byte // PEM

	Mu     sync.Mutex
	Book   map[string]*Bill
	Names  []string  // that were sent, decrypted
	Orders []string  // the request bodies
	Limit  int64     // of one transfer, in fen
	Now    time.Time // for the age of transfers, codes and tickets
	// Balance is the response of 查询账户实时余额, with the fields of MerchantBalance in wechat/v3 of
	// github.com/go-pay/gopay. If it is empty, the merchant is not granted the call.
	Balance  string
	Web      ServiceAccount
	Receipts Receipts
}

// Bill is a transfer in the book.
type Bill struct {
	Order     Order // with the name decrypted
	ID, State string
	fail      string
	created   time.Time
	asked     int
	receipt   *application
}

// theirKey is made once: that takes a moment.
var theirKey = sync.OnceValue(func() *rsa.PrivateKey {
	k, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		panic(err)
	}
	return k
})

// New starts a fake for the merchant whose private key is given as PEM.
func New(t testing.TB, merchantKey string) *Server {
	t.Helper()
	own, err := utils.LoadPrivateKey(merchantKey)
	if err != nil {
		t.Fatal(err)
	}
	f := &Server{t: t, theirs: theirKey(), ours: &own.PublicKey, Book: map[string]*Bill{}, Limit: 200_00}
	f.Now = time.Date(2026, 12, 21, 23, 59, 59, 0, rails.China)
	number, _ := new(big.Int).SetString(certID, 16)
	template := &x509.Certificate{
		SerialNumber: number, Subject: pkix.Name{CommonName: "a fake"}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &f.theirs.PublicKey, f.theirs)
	if err != nil {
		t.Fatal(err)
	}
	f.cert = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	if der, err = x509.MarshalPKIXPublicKey(&f.theirs.PublicKey); err != nil {
		t.Fatal(err)
	}
	f.PublicKey = string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}))
	f.Server = httptest.NewServer(f)
	t.Cleanup(f.Close)
	return f
}

var authorization = regexp.MustCompile(`^WECHATPAY2-SHA256-RSA2048 mchid="(.*?)",nonce_str="(.*?)",timestamp="(\d+)",serial_no="(.*?)",signature="(.*?)"$`)

// ServeHTTP implements http.Handler.
func (f *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	if !strings.HasPrefix(r.URL.Path, "/v3/") && f.serveWeb(w, r) {
		return
	}
	status, text, signed := f.handle(r, body)
	if signed {
		f.Sign(w.Header(), text)
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Request-ID", f.RequestID)
	w.WriteHeader(status)
	io.WriteString(w, text)
}

func (f *Server) serial() string {
	if f.Certs {
		return certID
	}
	return KeyID
}

// Sign adds the headers with which WeChat Pay signs a response or a callback.
func (f *Server) Sign(h http.Header, body string) {
	now := fmt.Sprint(time.Now().Unix())
	sum := sha256.Sum256([]byte(now + "\nnonce\n" + body + "\n"))
	signature, err := rsa.SignPKCS1v15(rand.Reader, f.theirs, crypto.SHA256, sum[:])
	if err != nil {
		panic(err)
	}
	h.Set("Wechatpay-Timestamp", now)
	h.Set("Wechatpay-Nonce", "nonce")
	h.Set("Wechatpay-Serial", f.serial())
	h.Set("Wechatpay-Signature", base64.StdEncoding.EncodeToString(signature))
}

// Refuse is a signed error response.
func Refuse(status int, code, why string) (int, string, bool) {
	return status, fmt.Sprintf(`{"code":%q,"message":%q}`, code, why), true
}

func (f *Server) handle(r *http.Request, body []byte) (int, string, bool) {
	a := authorization.FindStringSubmatch(r.Header.Get("Authorization"))
	if a == nil || a[1] != Merchant || a[4] != Serial {
		status, text, _ := Refuse(401, "SIGN_ERROR", "no such merchant")
		return status, text, false // our assumption: an unknown caller gets no signature
	}
	sum := sha256.Sum256([]byte(r.Method + "\n" + r.URL.RequestURI() + "\n" + a[3] + "\n" + a[2] + "\n" + string(body) + "\n"))
	signature, _ := base64.StdEncoding.DecodeString(a[5])
	at, _ := strconv.ParseInt(a[3], 10, 64)
	if rsa.VerifyPKCS1v15(f.ours, crypto.SHA256, sum[:], signature) != nil || time.Since(time.Unix(at, 0)).Abs() > 5*time.Minute {
		return Refuse(401, "SIGN_ERROR", "wrong signature")
	}
	if f.Answer != nil {
		return f.Answer(r)
	}
	f.Mu.Lock()
	defer f.Mu.Unlock()
	no, query := strings.CutPrefix(r.URL.Path, bills+"/out-bill-no/")
	switch {
	case r.URL.Path == "/v3/certificates":
		return 200, f.certificates(), true
	case r.URL.Path == "/v3/merchant/fund/balance/OPERATION" && f.Balance != "":
		return 200, f.Balance, true
	case r.URL.Path == bills || r.URL.Path == bills+"/transfer":
		return f.create(r, body)
	case strings.HasPrefix(r.URL.Path, receipts):
		return f.receipt(r, body)
	case r.URL.Path == receiptFile:
		return f.downloadReceipt(r)
	case query && r.Method == http.MethodPost:
		return f.cancel(strings.TrimSuffix(no, "/cancel"))
	case query:
		return f.query(no)
	}
	return Refuse(403, "NO_AUTH", "no permission")
}

func (f *Server) certificates() string {
	return fmt.Sprintf(`{"data":[{"serial_no":%q,"encrypt_certificate":%s}]}`, certID, Seal(string(f.cert), "certificate"))
}

// Seal encrypts what WeChat keeps from others on the way.
func Seal(text, about string) string {
	block, err := aes.NewCipher([]byte(APIKey))
	if err != nil {
		panic(err)
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		panic(err)
	}
	sealed := gcm.Seal(nil, []byte("twelve bytes"), []byte(text), []byte(about))
	return fmt.Sprintf(`{"algorithm":"AEAD_AES_256_GCM","nonce":"twelve bytes","associated_data":%q,"ciphertext":%q}`, about, base64.StdEncoding.EncodeToString(sealed))
}
