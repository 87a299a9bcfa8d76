// Package fakealipay is a strict fake of Alipay on loopback: its gateway and its authorization page.
package fakealipay

import (
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"maps"
	"mime"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/rails"
)

// The application and its payees.
const (
	App    = "2021000117650139"
	Closed = "2088000000000001" // a transfer to this payee is taken, and fails
	Holder = "Bea Li"           // the real name of every payee
)

// publishedRoots is the published serial number of Alipay's alipayRootCert.crt.
const publishedRoots = "687b59193f3f462dd5336e5abf83c5d8_02941eef3187dddf3d3b83462e1dfcf6"

// Server is a fake of Alipay's gateway: it checks the signature of each request and what is in
// it, signs its answers, and keeps a book. A transfer succeeds at once: AlipayFundTransUniTransferResponse
// says that the status DEALING does not apply to transfers to Alipay accounts.
//
// Fields and error codes follow the models AlipayFundTransUniTransfer*, AlipayFundTransCommonQuery*
// and Participant in v3/src/Model of github.com/alipay/alipay-sdk-php-all, and the certificate
// download follows v2/aop/AopCertClient.php. The models list codes without their causes, so which
// mistake gets which code is our reading of the names.
type Server struct {
	*httptest.Server
	// The application's settings, PEM each.
	Key, AppChain, Roots string

	Ours, Theirs *rsa.PrivateKey
	CA           *Authority
	AppCert      *x509.Certificate
	Chain        string // Alipay's current certificate and its issuer, PEM
	NeedsScene   bool   // some accounts are refused without one
	Dealing      bool   // transfers are in work until they are queried, as those to Closed always are
	// TraceID is the trace_id header of every response (src/alipay.ts of alipay-sdk-nodejs-all).
	TraceID string
	// Picky answers a repeat with PAYMENT_INFO_INCONSISTENCY even where nothing differs,
	// as some report of Alipay.
	Picky bool
	// Answer, if set, answers instead of a method: with the member's JSON, and whether it is
	// signed.
	Answer func(method string) (body string, signed bool)
	// Object, if set, may refuse an order with a sub_code and its message. It is called with Mu held.
	Object func(no string) (code, message string)

	Mu    sync.Mutex
	Calls []string // the method and biz_content of each request
	Book  map[string]*Transfer
	Web   WebAuthorization

	Receipts Receipts
}

// Transfer is an entry in the book.
type Transfer struct {
	ID, Status, Amount, Payee string
	content, code, payee      string
}

// Keys are the application's, Alipay's and a spare one.
var Keys = sync.OnceValue(func() [3]*rsa.PrivateKey {
	var keys [3]*rsa.PrivateKey
	for i := range keys {
		var err error
		if keys[i], err = rsa.GenerateKey(rand.Reader, 2048); err != nil {
			panic(err)
		}
	}
	return keys
})

// SpareKey is a private key that Alipay does not know, as PEM.
func SpareKey() string { return encodeKey(Keys()[2]) }

func encodeKey(key *rsa.PrivateKey) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}))
}

// New starts a fake. Roots is the text of Alipay's published alipayRootCert.crt.
func New(t testing.TB, roots string) *Server {
	t.Helper()
	f := &Server{Ours: Keys()[0], Theirs: Keys()[1], CA: NewAuthority(t, Keys()[2]), Book: map[string]*Transfer{}}
	f.Chain = f.CA.Issue(t, Gateway, f.Theirs, Year)
	f.AppChain = f.CA.Issue(t, App, f.Ours, Year)
	f.AppCert = first(f.AppChain)
	f.Key = encodeKey(f.Ours)
	f.Roots = roots + "\n" + encode(f.CA.root)
	f.Server = httptest.NewServer(f)
	t.Cleanup(f.Close)
	return f
}

// SignedText is what a form's signature is over.
func SignedText(form url.Values, without ...string) []byte {
	var all []string
	for _, k := range slices.Sorted(maps.Keys(form)) {
		if v := form.Get(k); v != "" && !slices.Contains(without, k) {
			all = append(all, k+"="+v)
		}
	}
	return []byte(strings.Join(all, "&"))
}

// Sign is Alipay's signature of b.
func (f *Server) Sign(b []byte) string {
	sum := sha256.Sum256(b)
	signature, err := rsa.SignPKCS1v15(rand.Reader, f.Theirs, crypto.SHA256, sum[:])
	if err != nil {
		panic(err)
	}
	return base64.StdEncoding.EncodeToString(signature)
}

// ServeHTTP implements http.Handler.
func (f *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/oauth2/publicAppAuthorize.htm" {
		f.authorize(w, r)
		return
	}
	if r.URL.Path == "/bill.zip" && r.Method == http.MethodGet {
		io.WriteString(w, "the file")
		return
	}
	if r.URL.Path == receiptFile && r.Method == http.MethodGet {
		f.downloadReceipt(w, r)
		return
	}
	if r.ParseForm() != nil || r.URL.Path != "/gateway.do" {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	method := r.PostForm.Get("method")
	// Without a charset in the URL or in Content-Type the gateway decodes the body otherwise, and the
	// signature of Chinese text fails (github.com/smartwalle/alipay/issues/258).
	_, media, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if !strings.EqualFold(cmp.Or(r.URL.Query().Get("charset"), media["charset"]), "utf-8") {
		r.PostForm.Set("sign", "")
	}
	body, signed := f.handle(method, r.PostForm)
	if method == oauthToken && strings.Contains(body, "sub_code") {
		method = "error"
	}
	answer := fmt.Sprintf(`{"%s_response":%s`, strings.ReplaceAll(method, ".", "_"), body)
	if signed {
		answer += fmt.Sprintf(`,"sign":%q`, f.Sign([]byte(body)))
		if r.PostForm.Has("app_cert_sn") {
			answer += fmt.Sprintf(`,"alipay_cert_sn":%q`, serialOf(first(f.Chain)))
		}
	}
	w.Header().Set("trace_id", f.TraceID)
	io.WriteString(w, answer+"}")
}

// Refuse is a signed error response.
func Refuse(code, sub string) (string, bool) {
	return fmt.Sprintf(`{"code":%q,"msg":"Business Failed","sub_code":%q,"sub_msg":"about 13800138000"}`, code, sub), true
}

func (f *Server) handle(method string, form url.Values) (string, bool) {
	sum := sha256.Sum256(SignedText(form, "sign"))
	signature, _ := base64.StdEncoding.DecodeString(form.Get("sign"))
	at, err := time.ParseInLocation(time.DateTime, form.Get("timestamp"), rails.China)
	switch {
	case rsa.VerifyPKCS1v15(&f.Ours.PublicKey, crypto.SHA256, sum[:], signature) != nil, form.Get("app_id") != App, form.Get("sign_type") != "RSA2":
		body, _ := Refuse("40002", "isv.invalid-signature")
		return body, false
	case err != nil || time.Since(at).Abs() > 5*time.Minute:
		return Refuse("40002", "isv.invalid-timestamp")
	case !form.Has("app_cert_sn"):
		if method == "alipay.fund.trans.uni.transfer" {
			return Refuse("40002", "isv.missing-app-cert-sn")
		}
	case form.Get("app_cert_sn") != serialOf(f.AppCert):
		return Refuse("40002", "isv.app-cert-not-exist")
	case form.Get("alipay_root_cert_sn") != publishedRoots+"_"+serialOf(f.CA.root):
		return Refuse("40002", "isv.invalid-alipay-root-cert-sn")
	}
	f.Mu.Lock()
	defer f.Mu.Unlock()
	content := form.Get("biz_content")
	f.Calls = append(f.Calls, method+" "+content)
	if f.Answer != nil {
		return f.Answer(method)
	}
	var biz order
	if err := json.Unmarshal([]byte(content), &biz); err != nil && content != "" {
		return Refuse("40002", "INVALID_PARAMETER")
	}
	switch method {
	case oauthToken:
		return f.exchange(form)
	case "alipay.data.bill.balance.query":
		// The fields of BillBalanceQueryRsp in github.com/smartwalle/alipay.
		return `{"code":"10000","msg":"Success","total_amount":"119.50","available_amount":"99.50","freeze_amount":"20.00"}`, true
	case "alipay.open.app.alipaycert.download":
		return fmt.Sprintf(`{"code":"10000","msg":"Success","alipay_cert_content":%q}`, base64.StdEncoding.EncodeToString([]byte(f.Chain))), true
	case applyReceipt, queryReceipt:
		return f.receipt(method, content)
	case "alipay.fund.trans.common.query":
		return f.query(&biz)
	case "alipay.fund.trans.uni.transfer":
		return f.transfer(&biz, content)
	}
	return Refuse("40006", "isv.insufficient-isv-permissions")
}

type order struct {
	No       string `json:"out_biz_no"`
	Amount   string `json:"trans_amount"`
	Product  string `json:"product_code"`
	BizScene string `json:"biz_scene"`
	Payee    struct {
		ID   string `json:"identity"`
		Kind string `json:"identity_type"`
		Name string `json:"name"`
	} `json:"payee_info"`
	Scene  string `json:"transfer_scene_name"`
	Report []struct {
		Type    string `json:"info_type"`
		Content string `json:"info_content"`
	} `json:"transfer_scene_report_infos"`
}

// refusal is the code for what is wrong with an order. The merchant has declared 企业退款 only.
func (f *Server) refusal(o *order) string {
	switch {
	case o.Product != "TRANS_ACCOUNT_NO_PWD" || o.BizScene != "DIRECT_TRANSFER" || o.Payee.Kind == "ALIPAY_LOGON_ID" && o.Payee.Name == "" || len(o.Amount) < 4:
		return "INVALID_PARAMETER"
	case o.Payee.Name != "" && o.Payee.Name != Holder:
		return "PAYEE_USERINFO_ERROR"
	case o.Scene == "" && f.NeedsScene:
		return "TRANSFER_SCENE_NAME_BLANK"
	case o.Scene == "":
		return ""
	case !slices.Contains(strings.Fields("现金营销 企业退款 佣金报酬 业务结算 二手回收 公益补助 行政补贴和退款 保险理赔"), o.Scene):
		return "TRANSFER_SCENE_NAME_ILLEGAL"
	case o.Scene != "企业退款":
		return "TRANSFER_SCENE_INFO_ADMIT_FAIL"
	case len(o.Report) != 1 || o.Report[0].Type != "退款原因" || o.Report[0].Content == "":
		return "TRANSFER_SCENE_REPORT_INFO_ILLEGAL"
	}
	return ""
}

func (f *Server) transfer(o *order, content string) (string, bool) {
	if f.Object != nil {
		if code, message := f.Object(o.No); code != "" {
			return fmt.Sprintf(`{"code":"40004","msg":"Business Failed","sub_code":%q,"sub_msg":%q}`, code, message), true
		}
	}
	if code := f.refusal(o); code != "" {
		return Refuse("40004", code)
	}
	t := f.Book[o.No]
	if t == nil {
		t = &Transfer{content: content, Payee: o.Payee.ID, ID: fmt.Sprintf("2020%012d", len(f.Book)), Status: "SUCCESS", Amount: o.Amount}
		if f.Dealing || o.Payee.ID == Closed {
			t.Status = "DEALING"
		}
		t.payee = `"receiver_user_id":"2088999999999999"` // whom a login belongs to
		switch o.Payee.Kind {
		case "ALIPAY_USER_ID":
			t.payee = fmt.Sprintf(`"receiver_user_id":%q`, o.Payee.ID)
		case "ALIPAY_OPEN_ID":
			t.payee += fmt.Sprintf(`,"receiver_open_id":%q`, o.Payee.ID)
		}
		f.Book[o.No] = t
	} else if f.Picky || t.content != content {
		return Refuse("40004", "PAYMENT_INFO_INCONSISTENCY")
	}
	return t.response(o.No, ""), true
}

func (f *Server) query(o *order) (string, bool) {
	t := f.Book[o.No]
	if t == nil || o.Product != "TRANS_ACCOUNT_NO_PWD" || o.BizScene != "DIRECT_TRANSFER" {
		return Refuse("40004", "ORDER_NOT_EXIST")
	}
	if t.Status == "DEALING" {
		if t.Status = "SUCCESS"; strings.Contains(t.content, Closed) {
			t.Status, t.code = "FAIL", "PAYEE_ACCOUNT_STATUS_ERROR"
		}
	}
	if t.Status == "FAIL" {
		return t.response(o.No, fmt.Sprintf(`,"error_code":%q,"fail_reason":"收款方账号异常"`, t.code)), true
	}
	return t.response(o.No, fmt.Sprintf(`,"trans_amount":%q,%s`, t.Amount, t.payee)), true
}

func (t *Transfer) response(no, more string) string {
	if t.Status == "SUCCESS" {
		more += `,"pay_fund_order_id":"F` + t.ID + `"`
	}
	return fmt.Sprintf(`{"code":"10000","msg":"Success","out_biz_no":%q,"order_id":%q,"status":%q%s}`, no, t.ID, t.Status, more)
}
