package server

import (
	"crypto/tls"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// certEvery is how often somebody looks whether the certificate was renewed.
const certEvery = 10 * time.Second

// renewedCert is the certificate that the service shows. It is read again when its
// files have changed: they are renewed by a timer, and nobody thinks of a restart
// before the day on which the old one ends.
type renewedCert struct {
	cert, key string

	mu      sync.Mutex
	looked  time.Time
	changed [2]int64 // when the files were, that were read last
	now     *tls.Certificate
}

// get is a GetCertificate of a tls.Config.
func (c *renewedCert) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(c.looked) >= certEvery {
		if err := c.read(); err != nil { // perhaps one of the two is not written yet
			slog.Warn("tls: cannot load the renewed certificate; still serving the previous one", "error", err)
		}
	}
	return c.now, nil
}

// read reads the files if they have changed.
func (c *renewedCert) read() error {
	c.looked = time.Now()
	var changed [2]int64
	for i, name := range []string{c.cert, c.key} {
		info, err := os.Stat(name)
		if err != nil {
			return err
		}
		changed[i] = info.ModTime().UnixNano()
	}
	if changed == c.changed {
		return nil
	}
	pair, err := namedfile.KeyPair(c.cert, c.key)
	if err != nil {
		return err
	}
	c.now, c.changed = &pair, changed
	return nil
}

// Certificate is the status of a TLS certificate that the service presents.
type Certificate struct {
	Name      string // the domain, or the file
	NotBefore time.Time
	NotAfter  time.Time // zero until it is issued
	Renews    bool      // the service renews it
	Err       error     // why the last attempt to obtain or renew it failed
}

// Certificates returns those of serve.domain and serve.tls_cert.
func (s *Service) Certificates() (all []Certificate) {
	if c := s.host.issued; c != nil {
		issued, refusal := c.state()
		status := Certificate{Name: c.name, Renews: true, Err: refusal}
		if issued {
			if cert, err := c.current(); err == nil {
				status.NotBefore, status.NotAfter = cert.Leaf.NotBefore, cert.Leaf.NotAfter
			}
		}
		all = append(all, status)
	}
	if c := s.host.ownCert; c != nil {
		if cert, _ := c.get(nil); cert != nil {
			all = append(all, Certificate{Name: c.cert, NotBefore: cert.Leaf.NotBefore, NotAfter: cert.Leaf.NotAfter})
		}
	}
	return all
}
