package settings

import (
	"strings"

	"github.com/amends-ledger/amends/internal/app/problem"
)

// storeSchemes are how an address of --store may begin.
var storeSchemes = []string{"nats://", "tls://", "ws://", "wss://", "kurrentdb://", "kurrentdb+discover://", "esdb://", "esdb+discover://"}

// CheckStore is about the address alone: whether there is a server is found out when the log
// is opened.
func CheckStore(address string) error {
	if address == "" || address == "folder" {
		return nil
	}
	for _, scheme := range storeSchemes {
		if strings.HasPrefix(address, scheme) {
			return nil
		}
	}
	return problem.Usage("--store: must be nats://HOST:PORT, kurrentdb://USER:PASSWORD@HOST:2113, or folder for the data directory")
}

// StoreShown is an address as it may be shown: without its password.
func StoreShown(address string) string {
	scheme, rest, ok := strings.Cut(address, "://")
	if !ok {
		return address
	}
	if at := strings.LastIndex(rest, "@"); at >= 0 { // a password may have a comma: what is before the last user goes with him
		rest = "xxxxx" + rest[at:]
	}
	return scheme + "://" + rest
}
