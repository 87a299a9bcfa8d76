package settings

import (
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/bus"
)

// Values of nats.url that are no address.
const (
	NATSEmbedded = "embedded"
	NATSOff      = "off"
)

func checkNATS(text string) error {
	if text == NATSEmbedded || text == NATSOff {
		return nil
	}
	return bus.Cluster{URLs: text}.Check()
}

// NATSShown are addresses as they may be shown: without their passwords.
func NATSShown(urls string) string {
	var shown []string
	for one := range strings.SplitSeq(urls, ",") {
		u, err := url.Parse(strings.TrimSpace(one))
		if err != nil {
			return "(invalid URL)"
		}
		if u.User != nil { // a token stands where a name does
			u.User = url.User("xxxxx")
		}
		shown = append(shown, u.String())
	}
	return strings.Join(shown, ",")
}
