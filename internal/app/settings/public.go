package settings

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"strings"

	"golang.org/x/net/idna"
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

func checkProxies(text string) error {
	_, err := parseProxies(text)
	return err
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
