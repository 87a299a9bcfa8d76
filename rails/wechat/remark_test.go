package wechat

import (
	"encoding/json"
	"net/http"
	"testing"
)

// A remark has no character that WeChat may refuse the whole order for, and is never blank.
func TestRemark(t *testing.T) {
	f, r := connect(t, false)
	for note, want := range map[string]string{
		"补差价🎁": "补差价", "👨‍👩‍👧": "商家赔付", "🖊️": "商家赔付", " \n": "商家赔付", "一\n二": "一 二", "": "商家赔付", "sorry: 50% off": "sorry: 50% off",
	} {
		var sent order
		f.Answer = func(r *http.Request) (int, string, bool) {
			if err := json.NewDecoder(r.Body).Decode(&sent); err != nil {
				t.Error(err)
			}
			return 200, `{"out_bill_no":"P1","state":"ACCEPTED"}`, true
		}
		p := payTo(1230, "wechat:"+openid)
		p.Note = note
		if _, err := r.Pay(t.Context(), p); err != nil || sent.Remark != want || len(sent.Report) != 1 || sent.Report[0].Content != want {
			t.Errorf("%q is sent as %q, reported as %v: %v; want %q", note, sent.Remark, sent.Report, err, want)
		}
	}
}
