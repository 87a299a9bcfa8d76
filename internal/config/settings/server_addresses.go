package settings

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/network/natsurl"
)

// storeSchemes are how an address of --store may begin.
var storeSchemes = []string{"nats://", "tls://", "ws://", "wss://", "kurrentdb://", "kurrentdb+discover://", "esdb://", "esdb+discover://"}

// CheckStore is about the address alone: whether there is a server is found out when the log
// is opened.
func CheckStore(address string) error {
	if address == "" || address == "folder" {
		return nil
	}
	if !slices.ContainsFunc(storeSchemes, func(scheme string) bool { return strings.HasPrefix(address, scheme) }) {
		return errors.New("must be nats://HOST:PORT, kurrentdb://USER:PASSWORD@HOST:2113, or folder for the data directory")
	}
	return checkEscaped(address)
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

// viewsSchemes are how an address of --views may begin.
var viewsSchemes = []string{"postgres://", "postgresql://"}

// CheckViewsAddress is about the address alone: whether there is a server is found
// out when the views are opened.
func CheckViewsAddress(address string) error {
	known := func(scheme string) bool { return strings.HasPrefix(address, scheme) }
	if address != "" && !slices.ContainsFunc(viewsSchemes, known) {
		return errors.New("must be postgres://USER@HOST/DATABASE, or empty for a file in the data directory")
	}
	return checkEscaped(address)
}

// ViewsShown is an address as it may be shown: without its password.
func ViewsShown(address string) string {
	u, err := url.Parse(address)
	if err != nil || checkEscaped(address) != nil {
		return "(invalid URL)"
	}
	q := u.Query()
	for _, key := range []string{"password", "sslpassword"} {
		if q.Has(key) {
			q.Set(key, "xxxxx")
			// The rest of a password with # or & looks like a fragment, or like a parameter without a value.
			maps.DeleteFunc(q, func(_ string, values []string) bool { return values[0] == "" })
			u.RawQuery, u.Fragment = q.Encode(), ""
		}
	}
	return u.Redacted()
}

// Values of nats.url that are no address.
const (
	NATSEmbedded = "embedded"
	NATSOff      = "off"
)

func checkNATS(text string) error {
	if text == NATSEmbedded || text == NATSOff {
		return nil
	}
	return cmp.Or(checkEscaped(text), bus.Cluster{URLs: text}.Check())
}

// NATSShown are addresses as they may be shown: without their passwords.
func NATSShown(urls string) string {
	if urls == NATSEmbedded || urls == NATSOff || urls == "" {
		return urls
	}
	servers, ok := natsurl.Split(urls)
	if !ok || checkEscaped(urls) != nil {
		return "(invalid URL)"
	}
	for _, u := range servers {
		if u.User != nil { // a token stands where a name does
			u.User = url.User("xxxxx")
		}
	}
	return natsurl.Join(servers)
}
