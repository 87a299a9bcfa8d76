package wechat

import (
	"errors"
	"strings"

	"github.com/amends-ledger/amends/internal/text/pasted"
)

// serialOf reads the serial number of a certificate as WeChat's console shows it, and as openssl
// (serial=71…) and browsers (71:32:…, in small letters) do.
func serialOf(s string) (string, error) {
	s = strings.TrimPrefix(strings.ToUpper(pasted.Text(s)), "SERIAL=")
	s = strings.NewReplacer(":", "", " ", "").Replace(s)
	if strings.Trim(s, "0123456789ABCDEF") != "" {
		return "", errors.New("the serial number of the merchant's certificate must contain only digits and the letters A to F")
	}
	return s, nil
}

// instead says what a text is that is not the kind of key that it should be. It repeats nothing
// of the key.
func instead(kind, of string) string {
	switch of {
	case "":
		return "the file has no line -----BEGIN " + kind + "-----"
	case kind:
		return "the file is incomplete or modified"
	}
	return "the file starts with " + of
}
