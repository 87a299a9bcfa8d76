package route

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func TestUploadTimeGrowsWithTheFile(t *testing.T) {
	const m1 = "/v1/merchants/m1"
	s := &Router{BodyTimeout: bodyTimeout}
	for _, c := range []struct {
		path string
		size int64
		want time.Duration
	}{
		{m1 + "/payouts/P1/attachments", 100, 10 * time.Second},
		{m1 + "/payouts/P1/attachments", domain.MaxAttachmentBytes, 110 * time.Second},
		{m1 + "/payouts/P1/attachments", -1, 110 * time.Second},
		{m1 + "/payouts/P1/attachments", 1 << 40, 10 * time.Second},
		{m1 + "/payouts", domain.MaxAttachmentBytes, 10 * time.Second},
	} {
		r := httptest.NewRequest(http.MethodPost, c.path, nil)
		if r.ContentLength = c.size; s.bodyTime(r) != c.want {
			t.Errorf("%d bytes to %s may take %v, want %v", c.size, c.path, s.bodyTime(r), c.want)
		}
	}
}
