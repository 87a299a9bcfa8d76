package console

import (
	"net/http"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
)

// keyRuns are what people type without choosing anything.
const keyRuns = "01234567890\nabcdefghijklmnopqrstuvwxyz\nqwertyuiopasdfghjklzxcvbnm\n1qaz2wsx3edc4rfv\n1q2w3e4r5t6y"

// checkNewPassword refuses a number, and a password of which three quarters follow the keyboard or the alphabet.
// The API accepts those, because released programs may set them.
func checkNewPassword(password string) error {
	keys, inRuns := []rune(strings.ToLower(password)), 0
	for i := 1; i < len(keys); i++ {
		a, b := string(keys[i-1]), string(keys[i])
		if a == b || strings.Contains(keyRuns, a+b) || strings.Contains(keyRuns, b+a) {
			inRuns++
		}
	}
	isNumber := strings.TrimFunc(password, unicode.IsDigit) == ""
	if isNumber || 4*inRuns >= 3*len(keys) {
		return &types.Problem{Status: http.StatusBadRequest, Code: "PASSWORD_WEAK"}
	}
	return nil
}
