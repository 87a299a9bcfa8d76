package settings

import (
	"errors"
	"net"
	"net/url"
	"strings"
)

// CheckClaimURL requires https outside this machine, since a claim link is cash.
func CheckClaimURL(text string) error {
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.Scheme+"://"+u.Host != strings.TrimSuffix(text, "/") {
		return errors.New("must be a scheme and a host without a path, such as https://pay.shop.example")
	}
	loopback := u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
	if u.Scheme != "https" && (u.Scheme != "http" || !loopback) {
		return errors.New("must use https, except on a loopback address")
	}
	return nil
}
