package notices_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/text/explain"
)

var at = time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)

// Signatures were made with the examples that DingTalk and Feishu give in Python, for the time
// above and the secret "SECabc".
const (
	dingTalkSign = "xG4E7EQcW1CZpI9TUC6CUkdCQDE%2FY57B5sp50WHWLzg%3D"
	feishuSign   = "2s02zSPwydnRPpoDnAd4SDhALi1ttx4XqCZoAYop7jo="
)

// The robots get what their documents say, and what they refuse is told without their secrets.
func TestRobots(t *testing.T) {
	m := notices.Message{Title: "title", Lines: []string{`<at user_id="all">m1</at>`}, Link: "https://ledger.example/console/todo"}
	const text = "title\n＜at user_id=\"all\"＞m1＜/at＞\nhttps://ledger.example/console/todo"
	for _, tt := range []struct {
		kind, path, secret string
		query, body        string
		taken, refused     string
	}{
		{
			notices.WeCom, "/cgi-bin/webhook/send?key=693a91f6", "", "key=693a91f6", `{"msgtype":"text","text":{"content":TEXT}}`,
			`{"errcode":0,"errmsg":"ok"}`, `{"errcode":93000,"errmsg":"invalid webhook url 693a91f6"}`,
		},
		{
			notices.DingTalk, "/robot/send?access_token=566cc69d", "SECabc", "access_token=566cc69d&sign=" + dingTalkSign + "&timestamp=1796112000000",
			`{"msgtype":"text","text":{"content":TEXT}}`, `{"errcode":0,"errmsg":"ok"}`, `{"errcode":310000,"errmsg":"sign not match SECabc"}`,
		},
		{
			notices.Feishu, "/open-apis/bot/v2/hook/a-b-c-d-e", "SECabc", "",
			`{"content":{"text":TEXT},"msg_type":"text","sign":"` + feishuSign + `","timestamp":"1796112000"}`,
			`{"code":0,"msg":"success","data":{}}`, `{"code":19021,"msg":"sign match fail a-b-c-d-e"}`,
		},
	} {
		t.Run(tt.kind, func(t *testing.T) {
			answer := tt.taken
			s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				quoted, _ := json.Marshal(text)
				if want := strings.ReplaceAll(tt.body, "TEXT", string(quoted)); string(body) != want || r.URL.RawQuery != tt.query || r.Method != http.MethodPost {
					t.Errorf("%s %s\n%s\nwant %s\n%s", r.Method, r.URL, body, tt.query, want)
				}
				fmt.Fprint(w, answer)
			}))
			defer s.Close()
			robot, err := notices.NewRobot(tt.kind, s.URL+tt.path, tt.secret, nil, clock.NewManual(at))
			if err != nil {
				t.Fatal(err)
			}
			if err := robot.Send(t.Context(), m); err != nil {
				t.Error(err)
			}
			for _, answer = range []string{tt.refused, "<html>693a91f6 566cc69d SECabc a-b-c-d-e</html>", "{}"} {
				err := robot.Send(t.Context(), m)
				if err == nil {
					t.Fatalf("%s is taken for good", answer)
				}
				for _, secret := range []string{"693a91f6", "566cc69d", "SECabc", "a-b-c-d-e"} {
					if strings.Contains(err.Error(), secret) {
						t.Errorf("%v has a secret in it", err)
					}
				}
			}
			s.Close()
			if err := robot.Send(t.Context(), m); err == nil || strings.Contains(err.Error(), tt.path) {
				t.Errorf("a robot that is away: %v", err)
			}
		})
	}
	short := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var said struct{ Text struct{ Content string } }
		if err := json.NewDecoder(r.Body).Decode(&said); err != nil || len(said.Text.Content) > 2_048 {
			t.Errorf("%d bytes, %v: WeCom takes 2,048", len(said.Text.Content), err)
		}
		fmt.Fprint(w, `{"errcode":0}`)
	}))
	defer short.Close()
	robot, err := notices.NewRobot(notices.WeCom, short.URL, "", nil, nil)
	if err == nil {
		err = robot.Send(t.Context(), notices.Message{Title: "title", Lines: slices.Repeat([]string{strings.Repeat("<m1>", 40)}, 10)})
	}
	if err != nil {
		t.Error(err)
	}
	if _, err := notices.NewRobot(notices.WeCom, "http://qyapi.weixin.qq.com/?key=693a91f6", "", nil, nil); err == nil || strings.Contains(err.Error(), "693a") {
		t.Errorf("an address without TLS: %v", err)
	}
}

// Every language has every text.
func TestLanguages(t *testing.T) {
	seen := map[string]bool{}
	for _, l := range explain.Langs() {
		text := notices.Test(l).Title
		if text == "" || seen[text] {
			t.Errorf("%s: %q", l, text)
		}
		seen[text] = true
	}
}
