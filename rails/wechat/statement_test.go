package wechat

import (
	"bytes"
	"compress/gzip"
	"crypto/sha1"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/amends-ledger/amends/rails"
)

// A day's statement is the one whose hash WeChat has signed, and comes from WeChat alone.
func TestBill(t *testing.T) {
	f, r := connect(t, false)
	day := time.Date(2026, 12, 21, 0, 0, 0, 0, rails.China)
	var packed bytes.Buffer
	pack := gzip.NewWriter(&packed)
	fmt.Fprint(pack, "记账时间,…")
	pack.Close()
	from, text := r.o.Address, "记账时间,…"
	f.Answer = func(ask *http.Request) (int, string, bool) {
		if ask.URL.Path == "/billdownload/file" {
			if ask.URL.RawQuery != "token=x&tartype=gzip" || ask.Header.Get("Content-Type") == "" {
				t.Errorf("the file is asked for otherwise than WeChat said: %s %v", ask.URL, ask.Header)
			}
			return 200, packed.String(), false
		}
		if q := ask.URL.Query(); ask.URL.Path != "/v3/bill/fundflowbill" || q.Get("bill_date") != "2026-12-21" || q.Get("account_type") != "OPERATION" {
			t.Errorf("it asks for %s", ask.URL)
		}
		return 200, fmt.Sprintf(`{"hash_type":"SHA1","hash_value":"%x","download_url":"%s/billdownload/file?token=x&tartype=gzip"}`, sha1.Sum([]byte(text)), from), true
	}
	if name, file, err := r.Bill(t.Context(), day); err != nil || name != "wechat-2026-12-21.csv.gz" || !bytes.Equal(file, packed.Bytes()) {
		t.Errorf("%s, %q, %v", name, file, err)
	}
	text = "another file"
	if _, _, err := r.Bill(t.Context(), day); err == nil {
		t.Error("a file is taken that WeChat has not signed")
	}
	text, from = "记账时间,…", "https://example.com"
	if _, _, err := r.Bill(t.Context(), day); err == nil {
		t.Error("a file is fetched from somebody else")
	}
	f.Answer = func(*http.Request) (int, string, bool) { return refuse(400, "NO_STATEMENT_EXIST", "no") }
	if _, _, err := r.Bill(t.Context(), day); !errors.Is(err, rails.ErrNoBill) {
		t.Errorf("a day without movements: %v", err)
	}
	f.Answer = func(*http.Request) (int, string, bool) { return refuse(400, "STATEMENT_CREATING", "账单生成中") }
	if _, _, err := r.Bill(t.Context(), day); err == nil || errors.Is(err, rails.ErrNoBill) || rails.TroubleOf(err) != nil {
		t.Errorf("a statement that is not ready: %v", err)
	}
	if at := r.Ready(day); !at.Equal(time.Date(2026, 12, 22, 2, 0, 0, 0, time.UTC)) || at.Location() != rails.China {
		t.Errorf("ready at %v", at)
	}
}
