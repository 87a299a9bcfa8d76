package wechat

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/rails"
)

func open(t *testing.T, o Options) *Rail {
	t.Helper()
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A process that starts with other settings gets a lost package again, for as long as Remembers says.
func TestRetrySendsOriginalOrder(t *testing.T) {
	f, _, o := newFake(t, false)
	o.Confirm = "https://shop.example/confirm?app={appid}&p={package}"
	first := open(t, o)
	p := payTo(1230, "wechat:"+openid)
	p.Settings, p.Reason = first.OrderSettings(), "补运费"
	want, err := first.Pay(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	o.App, o.Scene, o.Remark, o.Notify, o.Perception = "wx2", "1000", "sorry", "https://new.example/", "现金奖励"
	o.Report = []Report{{"活动名称", "满减"}, {"奖励说明", "差价"}}
	restarted := open(t, o)
	if got, err := restarted.Query(t.Context(), "P1"); meaning(got, err) != again || !got.Confirming {
		t.Errorf("query without the package: %+v, %v", got, err)
	}
	f.Now = f.Now.Add(restarted.Remembers())
	if got, err := restarted.Pay(t.Context(), p); err != nil || got != want || f.Orders[1] != f.Orders[0] {
		t.Errorf("retry: %+v, %v; want %+v\n%s", got, err, want, f.Orders)
	}
}

func TestOrderBody(t *testing.T) {
	const start = `{"appid":"` + app + `","out_bill_no":"P1","transfer_scene_id":"1011","openid":"` + openid +
		`","transfer_amount":1230,"transfer_remark":"商家赔付","notify_url":"https://shop.example/v1/rails/wechat/callbacks",`
	const titled = start + `"user_recv_perception":"商家赔付",`
	report := func(cause string) string {
		return `"transfer_scene_report_infos":[{"info_type":"赔付原因","info_content":"` + cause + `"}]}`
	}
	for name, tt := range map[string]struct {
		recorded     bool
		reason, want string
	}{
		"no recorded settings": {false, "", start + report("商家赔付")}, // as earlier releases sent it
		"the reason":           {true, "补运费📦", titled + report("补运费")},
		"a long reason":        {true, strings.Repeat("长", 60), titled + report(strings.Repeat("长", 32))},
	} {
		f, r := connect(t, false)
		p := payTo(1230, "wechat:"+openid)
		if p.Reason = tt.reason; tt.recorded {
			p.Settings = r.OrderSettings()
		}
		if _, err := r.Pay(t.Context(), p); err != nil || strings.TrimSpace(f.Orders[0]) != tt.want {
			t.Errorf("%s: %v\n got %s\nwant %s", name, err, f.Orders, tt.want)
		}
	}
}

// A refused order is explained in WeChat's words, and alerts the operator unless the payee is the cause.
func TestRejections(t *testing.T) {
	for _, tt := range []struct {
		p           rails.Payment
		change      func(*Options)
		want, words string
	}{
		{payTo(1230, "wechat:"+openid+", 王小茶"), nil, rejected, "用户姓名与收款微信实名不一致"},
		{payTo(1230, "wechat:"+foreign), nil, rejected, "不属于商家公众账号"},
		{payTo(200_01, "wechat:"+openid), nil, rejectedLook, "超过单笔转账上下限"},
		{payTo(1230, "wechat:"+openid), func(o *Options) { o.Scene = "1000" }, rejectedLook, "尚未获取该转账场景"},
		{payTo(1230, "wechat:"+openid), func(o *Options) { o.Report = []Report{{"退款原因", "破损"}} }, rejectedLook, "报备信息"},
	} {
		f, _, o := newFake(t, false)
		if tt.change != nil {
			tt.change(&o)
		}
		if got, err := open(t, o).Pay(t.Context(), tt.p); meaning(got, err) != tt.want || !strings.Contains(err.Error(), tt.words) || len(f.Book) != 0 {
			t.Errorf("%s: %+v, %v; want %s", tt.words, got, err, tt.want)
		}
	}
	f, r := connect(t, false)
	for _, tt := range []struct{ account, code, message, want string }{
		{"wechat:" + openid, "USER_ERROR", "当前商户存在异常，暂时无法进行转账。", person},
		{"wechat-auth:a1", "USER_ERROR", "当前商户存在异常，暂时无法进行转账。", rejectedLook},
		{"wechat-auth:a1", "USER_ERROR", "当前用户状态异常", rejected},
		{"wechat:" + openid, "NOT_ENOUGH", "资金不足", person},
		{"wechat:" + openid, "A_NEW_CODE", "新的原因", person},
	} {
		f.Answer = func(*http.Request) (int, string, bool) { return refuse(403, tt.code, tt.message+holder) }
		got, err := r.Pay(t.Context(), payTo(1230, tt.account+", "+holder))
		if meaning(got, err) != tt.want || !strings.Contains(err.Error(), tt.message) || strings.Contains(err.Error(), holder) {
			t.Errorf("%s %s: %+v, %v; want %s", tt.code, tt.message, got, err, tt.want)
		}
	}
}

// The response to an order has no fail_reason.
func TestFailedOrderIsExplained(t *testing.T) {
	f, r := connect(t, false)
	f.Answer = func(request *http.Request) (int, string, bool) {
		if request.Method == http.MethodPost {
			return 200, `{"out_bill_no":"P1","state":"FAIL"}`, true
		}
		return 200, `{"out_bill_no":"P1","state":"FAIL","fail_reason":"NAME_NOT_CORRECT"}`, true
	}
	if got, err := r.Pay(t.Context(), payTo(1230, "wechat:"+openid)); meaning(got, err) != failed || got.Code != "NAME_NOT_CORRECT" {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestRecord(t *testing.T) {
	for _, tt := range []struct {
		minor int64
		name  string
	}{{1230, holder}, {29, ""}} { // below 0.30 the name is not sent
		_, r := connect(t, false)
		p := payTo(tt.minor, "wechat:"+openid+", "+holder)
		p.Settings, p.Note = r.OrderSettings(), "补差价🎁"
		if _, err := r.Pay(t.Context(), p); err != nil {
			t.Fatal(err)
		}
		want := rails.Record{Payer: app, Account: openid, Name: tt.name, Note: "补差价"}
		if got, err := r.Query(t.Context(), "P1"); err != nil || got.Record != want || got.Money != p.Money || r.Describe(p) != want {
			t.Errorf("%s: query or Describe differs from the order: %v", p.Money, err)
		}
	}
	f, r := connect(t, false)
	if got := r.Describe(payTo(1230, "wechat:"+openid)); got != (rails.Record{Account: openid}) {
		t.Errorf("without recorded settings, Describe assumes the current ones: %q, %q", got.Payer, got.Note)
	}
	f.Answer = func(*http.Request) (int, string, bool) {
		return 200, `{"out_bill_no":"P1","state":"SUCCESS","mch_id":"1","appid":"` + app + `","user_name":"b3RoZXIga2V5"}`, true
	}
	if got, err := r.Query(t.Context(), "P1"); err != nil || got.Record != (rails.Record{Payer: "1/" + app}) {
		t.Errorf("another merchant, and a name that cannot be decrypted: %q, %q, %v", got.Record.Payer, got.Record.Name, err)
	}
}

func TestCheckSettings(t *testing.T) {
	_, _, good := newFake(t, false)
	if err := open(t, good).CheckSettings(); err != nil {
		t.Error(err)
	}
	for want, change := range map[string]func(*Options){
		"appid":             func(o *Options) { o.App = strings.Repeat("w", 33) },
		"notify":            func(o *Options) { o.Notify += strings.Repeat("/a", 128) },
		"use 1011":          func(o *Options) { o.Scene, o.Report = "企业赔付", []Report{{"赔付原因", "破损"}} },
		"1 to 15":           func(o *Options) { o.Scene, o.Report = "1009", []Report{{strings.Repeat("长", 16), "破损"}} },
		"exactly 赔付原因":      func(o *Options) { o.Report = []Report{{"退款原因", "破损"}} },
		"allows 退款 or 商家赔付": func(o *Options) { o.Perception = "红包" },
	} {
		o := good
		change(&o)
		if err := open(t, o).CheckSettings(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}
