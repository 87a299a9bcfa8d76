package settings

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"strings"

	"golang.org/x/net/idna"

	"github.com/amends-ledger/amends/internal/auth/panel"
)

// PublicURL is the scheme and host at which people reach the service; "" if the operator has set none.
func (c *Config) PublicURL() string {
	address := c.Text("serve.url")
	if address == "" && c.Domain() != "" {
		_, port, _ := net.SplitHostPort(c.Text("serve.https_listen"))
		address = "https://" + net.JoinHostPort(c.Domain(), port)
	}
	// Browsers write an origin in lower case and without the default port.
	address = strings.ToLower(strings.TrimSuffix(address, "/"))
	if strings.HasPrefix(address, "https:") {
		return strings.TrimSuffix(address, ":443")
	}
	return strings.TrimSuffix(address, ":80")
}

// Domain is serve.domain in the ASCII form that certificates have.
func (c *Config) Domain() string {
	name, _ := idna.Lookup.ToASCII(c.Text("serve.domain")) // it was checked
	return name
}

// TrustedProxies are the networks whose X-Forwarded-For header is believed.
func (c *Config) TrustedProxies() []netip.Prefix {
	networks, _ := parseProxies(c.Text("serve.trusted_proxies")) // it was checked
	return networks
}

func checkDomain(text string) error {
	name, err := idna.Lookup.ToASCII(text)
	if err != nil || !strings.Contains(name, ".") || strings.Trim(name, ".") != name || net.ParseIP(name) != nil {
		return fmt.Errorf("%q must be a public DNS name without a scheme, port or path, such as ledger.shop.example", text)
	}
	return nil
}

func checkPublicURL(text string) error {
	u, err := url.Parse(text)
	switch {
	case err == nil && u.Host != "" && strings.Trim(u.Path, "/") != "":
		return errors.New("must not have a path: pages, cookies and providers' callbacks start at the root of a host, so give Amends a host name of its own")
	case err != nil || u.Hostname() == "" || u.Scheme != "https" && u.Scheme != "http" || u.Scheme+"://"+u.Host != strings.TrimSuffix(text, "/"):
		return errors.New("must be a scheme and a host, such as https://ledger.shop.example")
	}
	return nil
}

func parseProxies(text string) (networks []netip.Prefix, _ error) {
	if text == "" || text == "none" {
		return nil, nil
	}
	for one := range strings.SplitSeq(text, ",") {
		one = strings.TrimSpace(one)
		if ip, err := netip.ParseAddr(one); err == nil {
			networks = append(networks, netip.PrefixFrom(ip.Unmap(), ip.Unmap().BitLen()))
		} else if network, err := netip.ParsePrefix(one); err == nil {
			networks = append(networks, network)
		} else {
			return nil, fmt.Errorf("invalid proxy %q; use addresses or networks, such as 10.0.0.2,10.1.0.0/16, or none", one)
		}
	}
	return networks, nil
}

// PanelOrigins are the sites that may frame the pay panel.
func (c *Config) PanelOrigins() []string {
	origins, _ := panel.ParseOrigins(c.Text("panel.origins")) // it was checked
	return origins
}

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

// checkPeer is about the address alone: nobody need listen there yet.
func checkPeer(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.Path != "" && u.Path != "/" || u.RawQuery != "" || u.User != nil {
		return errors.New("must be https://HOST:PORT, or http://127.0.0.1:PORT for a node on the same machine")
	}
	return nil
}
