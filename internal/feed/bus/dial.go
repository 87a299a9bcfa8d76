package bus

import (
	"context"
	"errors"
	"regexp"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/network/natsurl"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// Cluster is a NATS server, or several, that somebody else runs.
type Cluster struct {
	// URLs are addresses such as tls://nats1.example.com:4222, with commas between them. The scheme, user and password of
	// the first hold for those that have none.
	URLs string
	// Credentials is a file with a user's JWT and key, as `nsc` writes it; "" for none.
	Credentials string
	// CA is a PEM file with the authorities whose certificates count; "" for the system's.
	CA string
}

// dialPatience bounds the wait for a server that doesn't answer.
const dialPatience = 5 * time.Second

// splitPassword matches credentials without a scheme, which may be the rest of a password with a comma.
var splitPassword = regexp.MustCompile(`,[^/,]*@`)

// Check is what is wrong with the settings, without asking any server.
func (c Cluster) Check() error {
	if _, ok := natsurl.Split(c.URLs); !ok || splitPassword.MatchString(c.URLs) {
		return errors.New("invalid NATS URL; use nats://HOST:PORT or tls://HOST:PORT") // it may hold a password or a token, anywhere
	}
	for _, file := range []string{c.Credentials, c.CA} {
		if file == "" {
			continue
		}
		if _, err := namedfile.Read(file, namedfile.Small); err != nil {
			return err
		}
	}
	return nil
}

// Dial connects once: whoever holds the connection notices its end, and dials again.
func (c Cluster) Dial(context.Context) (*nats.Conn, error) {
	return nats.Connect(c.servers(), append(c.options(), nats.NoReconnect())...)
}

// Stay is a connection that comes back by itself whenever it ends, and that need not be there
// yet: nats.Conn tells whether it is. A server that lets it in no more may do so later, when it
// can ask again who may come in: the client's own way is to give up for ever after two refusals.
func (c Cluster) Stay(options ...nats.Option) (*nats.Conn, error) {
	stays := append(c.options(), nats.MaxReconnects(-1), nats.RetryOnFailedConnect(true), nats.ReconnectBufSize(-1), nats.IgnoreAuthErrorAbort(),
		nats.CustomReconnectDelay(func(attempts int) time.Duration { return backoff.Keyed("NATS", attempts-1, retryFirst, retryMax) }))
	return nats.Connect(c.servers(), append(stays, options...)...)
}

func (c Cluster) servers() string {
	if servers, ok := natsurl.Split(c.URLs); ok {
		return natsurl.Join(servers)
	}
	return c.URLs // the client accepts more forms than Check
}

func (c Cluster) options() []nats.Option {
	options := []nats.Option{nats.Name("amends"), nats.Timeout(dialPatience)}
	if c.Credentials != "" {
		options = append(options, nats.UserCredentials(c.Credentials))
	}
	if c.CA != "" {
		options = append(options, nats.RootCAs(c.CA))
	}
	return options
}
