package wechat

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/wechatpay-apiv3/wechatpay-go/utils"
)

func TestNameIsDecryptedOncePerTransfer(t *testing.T) {
	f, r := connect(t, false)
	encrypted := func(name string) string {
		text, err := utils.EncryptOAEPWithPublicKey(name, &r.keys.own.PublicKey)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	responses := make(chan string, 1)
	f.Answer = func(*http.Request) (int, string, bool) { return http.StatusOK, <-responses, true }
	const unreadable = "b3RoZXIga2V5" // a name that is reported for it comes from the cache
	for _, step := range []struct{ what, id, state, sent, want string }{
		{"an unreadable name", "1", waitConfirm, unreadable, ""},
		{"the first readable one", "1", waitConfirm, encrypted("李四"), "李四"},
		{"a further query", "1", waitConfirm, unreadable, "李四"},
		{"another transfer under the reference", "2", waitConfirm, encrypted("王五"), "王五"},
		{"the outcome", "1", "SUCCESS", unreadable, "李四"},
		{"after the outcome", "1", "SUCCESS", unreadable, ""},
		{"a transfer that had ended", "3", "FAIL", encrypted("赵六"), "赵六"},
		{"the same again", "3", "FAIL", unreadable, ""},
		{"a masked name", "4", waitConfirm, encrypted("*四"), ""},
		{"a transfer without a number", "", waitConfirm, encrypted("李四"), "李四"},
		{"another without a number", "", waitConfirm, encrypted("王五"), "王五"},
	} {
		responses <- fmt.Sprintf(`{"out_bill_no":"P1","transfer_bill_no":%q,"state":%q,"user_name":%q}`, step.id, step.state, step.sent)
		got, err := r.Query(t.Context(), "P1")
		if err != nil || got.Record.Name != step.want {
			t.Fatalf("%s: got %q, %v; want %q", step.what, got.Record.Name, err, step.want)
		}
	}
}
