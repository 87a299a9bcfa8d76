// Package embedded is a NATS server with JetStream inside this process: events reach
// consumers on a machine where nobody runs a NATS server.
package embedded

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

const (
	// startPatience bounds the wait until the server takes connections: it reads what it
	// has stored first.
	startPatience = 30 * time.Second
	startLook     = 200 * time.Millisecond
	// maxPayload is more than the largest event makes as a CloudEvent.
	maxPayload = 256 << 10
	// maxControlLine leaves room in CONNECT for the 8 KB that the API allows a token.
	maxControlLine = 12 << 10
	// maxConnections bounds how many consumers are connected at once.
	maxConnections = 256
	// streamMemory bounds what the server holds in memory for its streams.
	streamMemory = 32 << 20
)

// Options say where the server keeps its messages and who may read them.
type Options struct {
	Dir string
	// Listen is where consumers connect, HOST:PORT; "" lets nobody in but this process.
	Listen string
	TLS    *tls.Config // of Listen; nil: none
	// Reader tells until when the holder of a token may read the stream; an error if he
	// may not. Consumers give the token as a token, as a password of any user, or as a user
	// name without a password.
	Reader func(ctx context.Context, token string) (until time.Time, err error)
	Stream string // that readers may read
	// Worker tells until when the holder of a token may do Work, as a reader's may read. nil:
	// nobody may.
	Worker func(ctx context.Context, token string) (until time.Time, err error)
	Work   Work
	// User names the holder of a token that Reader or Worker has accepted. A consumer belongs to the
	// user that created it, and no other can use it. nil: all tokens are of one user.
	User func(ctx context.Context, token string) (string, error)
	// Revoked reports whether the token of an open connection was revoked, which closes the
	// connection. nil: a connection lasts until its token expires.
	Revoked func(ctx context.Context, token string) bool
	// OnDemand says that Stream is filled only after Server.Demand, and complete at Server.Release.
	OnDemand bool
	Log      *slog.Logger
}

// Work is what workers need: a stream whose messages they take, the beginning of the subjects
// where they ask, and that of those where they are answered.
type Work struct{ Stream, Ask, Inbox string }

// Server is a server at work.
type Server struct {
	server *server.Server
	secret string // by which this process proves that it is the one
	dir    string
	said   *logger
	again  sync.Mutex // held while JetStream begins again
	demand *demand    // nil without Options.OnDemand
}

// Start starts a server. If the address is in use, the error wraps syscall.EADDRINUSE.
func Start(o Options) (*Server, error) {
	s := &Server{secret: rand.Text(), dir: o.Dir, said: &logger{log: o.Log}}
	c := &server.Options{
		ServerName: "amends", DontListen: o.Listen == "", JetStream: true, StoreDir: o.Dir, JetStreamMaxMemory: streamMemory,
		NoSigs: true, DisableJetStreamBanner: true, MaxPayload: maxPayload, MaxConn: maxConnections, MaxControlLine: maxControlLine,
		TLSConfig: o.TLS, TLS: o.TLS != nil, TLSTimeout: startPatience.Seconds(),
		NoSublistCache:             true, // every acknowledgement has a subject of its own, so a cache would only churn
		CustomClientAuthentication: &door{Options: o, secret: s.secret, of: s},
	}
	if o.Listen != "" {
		host, port, err := net.SplitHostPort(o.Listen)
		if err != nil {
			return nil, err
		}
		c.Host = host
		if c.Port, err = strconv.Atoi(port); err != nil {
			return nil, err
		}
		if c.Port == 0 {
			c.Port = server.RANDOM_PORT
		}
		// The server opens its streams before it listens, so a used address is cheaper to find here.
		l, err := net.Listen("tcp", o.Listen)
		if err != nil {
			return nil, err
		}
		if err := l.Close(); err != nil {
			return nil, err
		}
	}
	if err := s.start(c, o); err != nil {
		return nil, err
	}
	if s.demand != nil {
		if err := s.demand.listen(s); err != nil {
			return nil, errors.Join(fmt.Errorf("start NATS: relay requests of consumers: %w", err), s.Close())
		}
	}
	return s, nil
}

// start runs the server and waits until it accepts connections.
func (s *Server) start(c *server.Options, o Options) (err error) {
	if s.server, err = server.NewServer(c); err != nil {
		return fmt.Errorf("start NATS: %w", err)
	}
	if o.OnDemand {
		if s.demand, err = divert(s.server.GlobalAccount(), o.Stream); err != nil {
			return err
		}
	}
	s.server.SetLoggerV2(s.said, false, false, false)
	s.server.Start()
	for end := time.Now().Add(startPatience); !s.server.ReadyForConnections(startLook); {
		if failure := s.said.failure(); failure != nil || time.Now().After(end) {
			s.server.Shutdown()
			return errors.Join(errors.New("start NATS: the server is not accepting connections"), failure)
		}
	}
	return nil
}

// Dial connects this process, over no network. Whoever publishes dials again after a fault: so
// it is here that a server goes on which could not write.
func (s *Server) Dial(context.Context) (*nats.Conn, error) {
	if err := s.writeAgain(); err != nil {
		return nil, err
	}
	return s.Connect()
}

// room is what must be free on the disk before JetStream begins again: reading its streams for
// nothing costs more than to wait.
const room = 4 << 20

// writeAgain begins anew with what is stored, if a write has failed: a stream of the server takes
// nothing after that, even when the disk has room again, and some faults end all of JetStream.
func (s *Server) writeAgain() error {
	s.again.Lock()
	defer s.again.Unlock()
	if !s.said.stuck.Load() && s.server.JetStreamEnabled() || !s.server.Running() {
		return nil
	}
	probe := filepath.Join(s.dir, "room")
	if err := errors.Join(os.WriteFile(probe, make([]byte, room), 0o600), os.Remove(probe)); err != nil {
		return fmt.Errorf("a NATS write failed and there is still no free disk space: %w", err)
	}
	if err := s.server.ShutdownJetStream(); err != nil {
		return fmt.Errorf("stop JetStream: %w", err)
	}
	s.said.stuck.Store(false)
	if err := s.server.EnableJetStream(&server.JetStreamConfig{StoreDir: s.dir, MaxMemory: streamMemory}); err != nil {
		return fmt.Errorf("restart JetStream: %w", err)
	}
	return nil
}

// Connect is Dial with options of the connection's own.
func (s *Server) Connect(options ...nats.Option) (*nats.Conn, error) {
	return nats.Connect("", append(options, nats.InProcessServer(s.server), nats.Token(s.secret), nats.Name(ownName), nats.NoReconnect())...)
}

// URL is where consumers connect; "" where nobody can.
func (s *Server) URL() string {
	if a := s.server.Addr(); a != nil {
		return "nats://" + a.String()
	}
	return ""
}

// Close ends the server when it has stored what it took.
func (s *Server) Close() error {
	s.server.Shutdown()
	s.server.WaitForShutdown()
	return nil
}

// door lets readers and workers in, by their token.
type door struct {
	Options
	secret   string
	of       *Server
	accounts accounts
}

// askPatience bounds the check of a token: an identity provider's keys may have to be
// fetched for it.
const askPatience = 5 * time.Second

// Check implements server.Authentication.
func (d *door) Check(c server.ClientAuthentication) bool {
	given := c.GetOpts()
	token := cmp.Or(given.Token, given.Password, given.Username)
	if subtle.ConstantTimeCompare([]byte(token), []byte(d.secret)) == 1 {
		return true
	}
	if token == "" {
		return false
	}
	ctx, cancel := context.WithTimeout(context.Background(), askPatience)
	defer cancel()
	u, until, err := d.identify(ctx, token)
	if err != nil {
		return false
	}
	account, err := d.accounts.of(u, d.of, &d.Options)
	if err != nil {
		d.of.said.Warnf("cannot create the account of %s: %v", u.name, err)
		return false
	}
	if u.reads {
		d.of.demand.admit(given.Name)
	}
	c.RegisterUser(&server.User{Username: "consumer", Account: account, Permissions: d.permissions(u), ConnectionDeadline: until})
	if d.Revoked != nil {
		go d.watch(c.GetID(), token)
	}
	return true
}

// identify returns a token's user, and when the token expires.
func (d *door) identify(ctx context.Context, token string) (u user, until time.Time, err error) {
	accepts := func(ask func(context.Context, string) (time.Time, error)) bool {
		if ask == nil {
			return false
		}
		end, err := ask(ctx, token)
		if err == nil {
			until = end
		}
		return err == nil
	}
	name, reads, works := "consumer", accepts(d.Reader), accepts(d.Worker)
	if until.IsZero() {
		return u, until, errors.New("the token is neither a reader's nor a worker's")
	}
	if d.User != nil {
		name, err = d.User(ctx, token)
	}
	return newUser(name, reads, works), until, err
}

const (
	inboxes = "_INBOX.>"
	nowhere = "amends.nothing" // has no subscribers
)

var eventSubjects = []string{"amends.events.>", "amends.platform.>"}

// permissions let a worker take jobs and call the service, and a reader look at the stream and have
// consumers of it.
func (d *door) permissions(u user) *server.Permissions {
	var publish, subscribe []string
	if u.works {
		publish, subscribe = d.Work.subjects(), []string{d.Work.Inbox + ".>"}
	}
	if u.reads {
		publish = slices.Concat(publish, streamRequests(d.Stream), acknowledgements("ACK", d.Stream), acknowledgements("FC", d.Stream))
		for _, request := range []string{"NAMES.%s", "LIST.%s", "CREATE.%s", "CREATE.%s.>", "DURABLE.CREATE.%s.*", "INFO.%s.*", "DELETE.%s.*", "MSG.NEXT.%s.*"} {
			publish = append(publish, "$JS.API.CONSUMER."+fmt.Sprintf(request, d.Stream))
		}
		subscribe = slices.Concat(subscribe, eventSubjects, []string{inboxes})
	}
	return &server.Permissions{Publish: &server.SubjectPermission{Allow: publish}, Subscribe: &server.SubjectPermission{Allow: subscribe}}
}

// streamRequests are a reader's requests that concern no consumer.
func streamRequests(stream string) []string {
	return []string{
		"$JS.API.INFO", "$JS.API.STREAM.NAMES", "$JS.API.STREAM.LIST", "$JS.API.STREAM.INFO." + stream, "$JS.API.STREAM.MSG.GET." + stream,
		"$JS.API.DIRECT.GET." + stream, "$JS.API.DIRECT.GET." + stream + ".>",
	}
}
