package server

import (
	"io"
	"net"
	"net/url"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// database is PostgreSQL behind a connection that can be cut.
type database struct {
	url string

	mu   sync.Mutex
	down bool
	open []net.Conn
}

func newDatabase(t *testing.T) *database {
	direct := projtest.PostgresURL(t)
	config := valueOf(pgconn.ParseConfig(direct))
	listener := valueOf(net.Listen("tcp", "127.0.0.1:0"))
	address := valueOf(url.Parse(direct))
	query := address.Query()
	query.Del("host")
	query.Del("port")
	address.Host, address.RawQuery = listener.Addr().String(), query.Encode()
	d := &database{url: address.String()}
	t.Cleanup(func() { listener.Close(); d.setDown(true) })
	go func() {
		for {
			in, err := listener.Accept()
			if err != nil {
				return
			}
			d.forward(in, config)
		}
	}()
	return d
}

func (d *database) forward(in net.Conn, to *pgconn.Config) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.down {
		in.Close()
		return
	}
	network, address := pgconn.NetworkAddress(to.Host, to.Port)
	out, err := net.Dial(network, address)
	if err != nil {
		in.Close()
		return
	}
	d.open = append(d.open, in, out)
	go func() { io.Copy(in, out); in.Close() }()
	go func() { io.Copy(out, in); out.Close() }()
}

func (d *database) setDown(down bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.down = down
	for _, c := range d.open {
		c.Close()
	}
	d.open = nil
}
