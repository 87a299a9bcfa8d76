package alipay

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/rails"
)

// A day's statement is got from where Alipay says that it is; a day without movements has
// none, and one that can't be had is another thing.
func TestBill(t *testing.T) {
	f, r := connect(t)
	day := time.Date(2026, 12, 21, 0, 0, 0, 0, rails.China)
	f.Answer = func(method string) (string, bool) {
		if method != "alipay.data.dataservice.bill.downloadurl.query" {
			t.Errorf("it asks for %s", method)
		}
		return `{"code":"10000","bill_download_url":"` + strings.TrimSuffix(r.o.Address, "gateway.do") + `bill.zip"}`, true
	}
	if name, file, err := r.Bill(t.Context(), day); err != nil || name != "alipay-2026-12-21.zip" || string(file) != "the file" {
		t.Errorf("%s, %q, %v", name, file, err)
	}
	if !strings.Contains(f.Calls[0], `"secure":"true"`) {
		t.Errorf("no https link was requested: %s", f.Calls[0])
	}
	// Alipay says the same of a day without movements and of a statement that is not there yet.
	today := time.Now().In(rails.China)
	for _, tt := range []struct {
		code          string
		day           time.Time
		none, trouble bool
	}{
		{"isp.bill_not_exist", today.AddDate(0, 0, -3), true, false},
		{"BILL_NOT_EXIST", today.AddDate(0, 0, -3), true, false},
		{"isp.bill_not_exist", today, false, false},
		{"NO_BILL_DATA", today, true, false},
		{"BILL_DATE_BEFORE_REGISTRATION", today, true, false},
		{"USER_RATE_LIMIT", today, false, false},
		{"TYPE_NOT_SUPPORTED", today, false, true},
		{"isv.insufficient-isv-permissions", today.AddDate(0, 0, -3), false, true},
	} {
		f.Answer = func(string) (string, bool) { return refuse("40004", tt.code) }
		if _, _, err := r.Bill(t.Context(), tt.day); err == nil || errors.Is(err, rails.ErrNoBill) != tt.none || (rails.TroubleOf(err) != nil) != tt.trouble {
			t.Errorf("%s of %s: %v", tt.code, tt.day.Format(time.DateOnly), err)
		}
	}
	if at := r.Ready(day); !at.Equal(time.Date(2026, 12, 22, 2, 0, 0, 0, time.UTC)) || at.Location() != rails.China {
		t.Errorf("ready at %v", at)
	}
}
