package jetstream

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/network/natsurl"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

const (
	// DefaultStream has the events where the address names no other stream.
	DefaultStream = "AMENDS"
	// defaultPatience bounds what a call waits for a server, whatever its context allows: a
	// cluster needs four to nine seconds to agree on another leader.
	defaultPatience = 15 * time.Second
	// dialPatience bounds each try to connect: of several servers one may be out of reach.
	dialPatience = 2 * time.Second
	// clusterReplicas is how many servers of a cluster keep each event: one may be lost.
	clusterReplicas = 3
)

// Options say where the events are. The zero value of a field takes the default.
type Options struct {
	// Address is nats://HOST:PORT, or several with commas between them, or tls://…; a path
	// names the stream: nats://n1:4222,n2:4222/LEDGER.
	Address string
	// Credentials is a file with a user's JWT and key, as `nsc` writes it; "" for none.
	Credentials string
	// CA is a PEM file with the authorities whose certificates count; "" for the system's.
	CA string
	// MustExist makes Open fail with fs.ErrNotExist, and make nothing, when there is no such
	// stream: for those who want to look, not to begin one.
	MustExist bool
	// Connect takes the place of Address, Credentials and CA: a server in this process. It is
	// called twice, since reads and writes have a connection each.
	Connect func(...nats.Option) (*nats.Conn, error)
	// Stream takes the place of the address's path.
	Stream string
	// Patience bounds what a call waits for a server.
	Patience time.Duration
}

// split takes an address apart.
func split(address string) (servers []*url.URL, stream string, err error) {
	const form = "use nats://HOST:PORT or tls://HOST:PORT, with commas between several servers, and /STREAM for a stream other than " + DefaultStream
	stream = DefaultStream
	servers, ok := natsurl.Split(address)
	// It may hold a password or a token, anywhere: behind a slash in a password comes what looks like a stream.
	if !ok || slices.ContainsFunc(servers, func(u *url.URL) bool { return u.RawQuery != "" || strings.Contains(u.Path, "@") }) {
		return nil, "", fmt.Errorf("invalid store URL; %s: %w", form, eventstore.ErrInvalid)
	}
	for _, u := range servers {
		if name := strings.Trim(u.Path, "/"); name != "" {
			stream = name
		}
		u.Path = ""
	}
	if strings.ContainsAny(stream, " .*>/\\\t") {
		return nil, "", fmt.Errorf("invalid stream name %q; %s: %w", stream, form, eventstore.ErrInvalid)
	}
	return servers, stream, nil
}

func (o Options) withDefaults() (Options, error) {
	if o.Patience <= 0 {
		o.Patience = defaultPatience
	}
	if o.Connect != nil {
		if o.Stream == "" {
			o.Stream = DefaultStream
		}
		return o, nil
	}
	servers, stream, err := split(o.Address)
	if err != nil {
		return o, err
	}
	if o.Stream == "" {
		o.Stream = stream
	}
	o.Connect = func(options ...nats.Option) (*nats.Conn, error) {
		for _, file := range []string{o.Credentials, o.CA} { // the client reads them without a limit
			if _, err := namedfile.Read(file, namedfile.Small); errors.Is(err, namedfile.ErrTooLarge) || errors.Is(err, namedfile.ErrDirectory) {
				return nil, err
			}
		}
		if o.Credentials != "" {
			options = append(options, nats.UserCredentials(o.Credentials))
		}
		if o.CA != "" {
			options = append(options, nats.RootCAs(o.CA))
		}
		return nats.Connect(natsurl.Join(servers), options...)
	}
	return o, nil
}

// Open opens the log, or begins it. It fails within seconds if no server can be reached, lets
// nobody in, or has a stream of that name which is not fit to keep a ledger.
func Open(ctx context.Context, o Options) (*Store, error) {
	o, err := o.withDefaults()
	if err != nil {
		return nil, err
	}
	s := &Store{
		o: o, tails: newTails(), ids: distant.NewIDs(), grown: newTide(), life: distant.NewLife(),
		batches: make(chan struct{}, batchesAtOnce), suspects: make(chan uint64, 1),
	}
	if s.link, err = connect(o.Connect, "amends store"); err != nil {
		return nil, fmt.Errorf("open stream %s: %w", o.Stream, err)
	}
	if s.readLink, err = connect(o.Connect, "amends store reads"); err != nil {
		s.link.close()
		return nil, fmt.Errorf("open stream %s: %w", o.Stream, err)
	}
	s.writes, s.streams, s.log = s.newLane(s.link, appendReads), s.newLane(s.readLink, streamReads), s.newLane(s.readLink, logReads)
	if err := s.ensure(ctx); err != nil {
		return nil, fmt.Errorf("open stream %s: %w", o.Stream, errors.Join(err, s.Close()))
	}
	if err := s.listen(); err != nil {
		return nil, fmt.Errorf("open stream %s: %w", o.Stream, errors.Join(eventstore.ErrUnavailable, err, s.Close()))
	}
	s.watching.Go(s.reportDamage)
	return s, nil
}
