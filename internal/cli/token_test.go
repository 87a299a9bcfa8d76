package cli

import (
	"encoding/base32"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/amends-ledger/amends/internal/auth/totp"
)

// code puts what an authenticator app shows for a secret, at the story's time, into
// CODE: code SECRET.
func cmdCode(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: code SECRET")
	}
	secret, err := base32.StdEncoding.DecodeString(args[0])
	ts.Check(err)
	at, err := time.Parse(time.RFC3339, ts.Getenv(testClock))
	ts.Check(err)
	ts.Setenv("CODE", totp.Code(secret, at))
}
