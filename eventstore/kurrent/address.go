package kurrent

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/url"
	"strings"

	"github.com/EventStore/EventStore-Client-Go/v4/esdb"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// IsAddress reports whether an address has a scheme of KurrentDB or EventStoreDB.
func IsAddress(address string) bool {
	scheme, _, ok := strings.Cut(address, "://")
	scheme = strings.TrimSuffix(scheme, "+discover")
	return ok && (scheme == "kurrentdb" || scheme == "esdb")
}

// Shown is an address without its password.
func Shown(address string) string {
	scheme, rest, ok := strings.Cut(address, "://")
	if !ok {
		return "an invalid URL"
	}
	if at := strings.LastIndex(rest, "@"); at >= 0 {
		user, _, _ := strings.Cut(rest[:at], ":")
		rest = url.QueryEscape(user) + ":xxxxx" + rest[at:]
	}
	return scheme + "://" + rest
}

// split takes the ledger's name out of an address: the official clients know none.
func split(address string) (rest, name string, err error) {
	rest, query, asks := strings.Cut(address, "?")
	name = DefaultName
	if scheme, hosts, ok := strings.Cut(rest, "://"); ok {
		if at, path, ok := strings.Cut(hosts, "/"); ok {
			rest = scheme + "://" + at
			if path != "" {
				name = path
			}
		}
	}
	if strings.Contains(name, "@") { // behind a slash in a password
		return "", "", fmt.Errorf("invalid store URL; write a slash in a password as %%2F: %w", eventstore.ErrInvalid)
	}
	if strings.Trim(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") != "" || len(name) > maxName {
		if strings.Contains(query, "@") { // then the name may be a part of the password
			return "", "", fmt.Errorf("invalid store URL; write a slash in a password as %%2F: %w", eventstore.ErrInvalid)
		}
		return "", "", fmt.Errorf("invalid ledger name %q: use at most %d letters, digits and underscores: %w", name, maxName, eventstore.ErrInvalid)
	}
	if asks {
		rest += "?" + query
	}
	return rest, name, nil
}

const maxName = 50

// parse reads an address without a ledger's name. The parser's errors may quote the password.
func parse(address string) (*esdb.Configuration, error) {
	if rest, ok := strings.CutPrefix(address, "kurrentdb"); ok {
		address = "esdb" + rest
	}
	servers, settings, _ := strings.Cut(address, "?")
	if _, err := esdb.ParseConnectionString(servers); err != nil || strings.Contains(settings, "@") {
		if c, err := esdb.ParseConnectionString(address); err == nil { // a file name with an @
			return c, nil
		}
		return nil, fmt.Errorf("invalid store URL; use kurrentdb://USER:PASSWORD@HOST:2113, with commas between several hosts: %w", eventstore.ErrInvalid)
	}
	c, err := esdb.ParseConnectionString(address)
	if err != nil {
		return nil, fmt.Errorf("invalid parameter in the store URL: %v: %w", err, eventstore.ErrInvalid)
	}
	return c, nil
}

// tlsConfig is nil for an address with tls=false.
func tlsConfig(c *esdb.Configuration, ca string) (*tls.Config, error) {
	if c.DisableTLS {
		return nil, nil
	}
	t := &tls.Config{MinVersion: tls.VersionTLS12, InsecureSkipVerify: c.SkipCertificateVerification, RootCAs: c.RootCAs}
	if ca != "" {
		pem, err := namedfile.Read(ca, namedfile.Small)
		if err != nil { // not wrapped: to callers, fs.ErrNotExist means that there is no log
			return nil, fmt.Errorf("store.ca: %v: %w", err, eventstore.ErrInvalid)
		}
		t.RootCAs = x509.NewCertPool()
		if !t.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("store.ca: %s contains no PEM certificate: %w", ca, eventstore.ErrInvalid)
		}
	}
	if c.UserCertFile != "" {
		cert, err := namedfile.KeyPair(c.UserCertFile, c.UserKeyFile)
		if err != nil {
			return nil, fmt.Errorf("userCertFile and userKeyFile: %v: %w", err, eventstore.ErrInvalid)
		}
		t.Certificates = []tls.Certificate{cert}
	}
	return t, nil
}
