package failedcall

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"
)

func TestMessageIsRedacted(t *testing.T) {
	const allowlist = "invalid ip 120.244.112.108 ipv6 ::ffff:120.244.112.108, not in whitelist"
	for message, want := range map[string]string{
		allowlist:                   allowlist,
		"token=s3cr3t%2Fkey-42&x=1": "token=****&x=1",
		"用户o-MYE42l80oelYMDE34nYD456Xo-不存在":               "用户****不存在",
		"074a1CcTG1LelxKe4xQC0zgNdId0nxi95b5lsNpazWYoCo5": "****",
		"账户2088123412341234或13800138000有误":                "账户****或****有误",
		"first\n\x1b[2Jsecond":                            "first  [2Jsecond",
		strings.Repeat("错", maxMessage):                   strings.Repeat("错", maxMessage/3),
	} {
		ctx, failed := Collect(t.Context())
		Record{Message: message}.Log(ctx, "s3cr3t/key-42", "")
		if got := failed.Records()[0].Message; got != want {
			t.Errorf("got %.100q, want %.100q", got, want)
		}
	}
}

func TestLogLine(t *testing.T) {
	var log bytes.Buffer
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	ctx, cancel := context.WithCancel(About(t.Context(), "P1", strings.NewReplacer("李四", "****").Replace))
	cancel()
	Record{Message: "context canceled"}.Log(ctx)
	if log.Len() > 0 {
		t.Errorf("a cancelled call is logged: %s", &log)
	}
	Record{"wechat", "POST /pay", 400, "PARAM_ERROR", "08F7-0", "李四有误"}.Log(ctx)
	Record{"http", "GET /balances", 500, "no Bea Li", "for Bea Li", "busy"}.Log(ctx)
	for _, want := range []string{
		`level=WARN msg="provider: call failed" provider=wechat operation="POST /pay" reference=P1 status=400 code=PARAM_ERROR provider_request_id=08F7-0 message=****有误`,
		`status=500 code="" provider_request_id="" message=busy`,
	} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("the log lacks %s:\n%s", want, &log)
		}
	}
}
