package login

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestNewPasswordIsNoNumberOrRun(t *testing.T) {
	t.Parallel()
	for password, weak := range map[string]bool{
		"123456789012": true, "138001380002026": true, "Qwertyuiop123": true, "abc123456789": true, "1qaz2wsx3edc": true,
		"nine quiet paper lanterns": false, "灯笼茶铺的账本放在二楼柜子里": false, "7kT-x93!mQz4": false,
	} {
		if err := checkNewPassword(password); (err != nil) != weak {
			t.Errorf("%q: got %v", password, err)
		}
	}
	s := consoletest.NewTypingShop(t)
	s.Wang.Act(shell.Root+"/account", "password", "password", consoletest.TestPassword, "new_password", "123456789012").Has(t, consoletest.English("password.weak"))
}
