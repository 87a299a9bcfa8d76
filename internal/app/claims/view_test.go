package claims

import (
	"strings"
	"testing"
)

func TestRehearsedKinds(t *testing.T) {
	for staged, want := range map[string]string{"": "alipay bank", "wechat": "alipay bank", "bank bank": "bank", "wechat alipay": "alipay"} {
		if got := strings.Join(rehearsedKinds(strings.Fields(staged)), " "); got != want {
			t.Errorf("with %q the sandbox offers %q, want %q", staged, got, want)
		}
	}
}
