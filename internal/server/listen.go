package server

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"
	"syscall"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

// ports is how many addresses are tried from the one that was asked for on.
const ports = 20

// listen takes the address. Where somebody has it, it may be the process that has the
// ledger as well: that is then the better thing to say.
func (o *Options) listen(ctx context.Context) (net.Listener, error) {
	if o.embedded() {
		return newIdleListener(), nil
	}
	address := o.Listen
	for range ports {
		l, err := net.Listen("tcp", address)
		if err == nil {
			return l, nil
		}
		if o.NextPort && errors.Is(err, syscall.EADDRINUSE) {
			if address, err = nextPort(address); err == nil {
				continue
			}
		}
		if held := held(ctx, o.Home); held != nil {
			return nil, held
		}
		return nil, &problem.Problem{Exit: problem.ExitUnavailable, Code: "ADDRESS_IN_USE", Message: err.Error(), Try: "another --listen"}
	}
	return nil, &problem.Problem{
		Exit: problem.ExitUnavailable, Code: "ADDRESS_IN_USE",
		Message: fmt.Sprintf("%s and the next %d ports are in use", o.Listen, ports-1), Try: "--listen 127.0.0.1:0",
	}
}

// open opens the ledger once it is free, and the store serves its current log.
func (o *Options) open(ctx context.Context) (*node.Node, error) {
	return openCurrent(ctx, o.openInTurn, func(ctx context.Context) (bool, error) { return o.Home.HasSeveralServers(ctx, o.Open.Store) })
}

// openInTurn waits for a command that has the ledger open: a statement download that
// outlived a killed server must not prevent the restart. It does not wait for another server.
func (o *Options) openInTurn(ctx context.Context) (*node.Node, error) {
	waiting, giveUp := context.WithCancel(ctx)
	defer giveUp()
	var logged bool
	o.Open.AwaitsOrders = true
	return datadir.InTurn(waiting, func(context.Context) (*node.Node, error) {
		m, err := node.Open(ctx, o.Home, o.Open)
		if !errors.Is(err, eventstore.ErrLocked) {
			return m, err
		}
		if conn, _ := o.Home.DialSocket(ctx); conn != nil {
			conn.Close()
			giveUp()
		} else if !logged {
			logged = true
			slog.Info("waiting for another process to close the ledger", "error", err)
		}
		return nil, err
	})
}

// held is the error that names the process that has the ledger, nil if none has.
func held(ctx context.Context, h datadir.Home) error {
	log, err := h.OpenLog(ctx)
	if err == nil {
		_ = log.Close() // nothing was written
		return nil
	}
	if errors.Is(err, eventstore.ErrLocked) {
		return err
	}
	return nil
}

// nextPort is the address one port further.
func nextPort(address string) (string, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return "", err
	}
	n, err := strconv.ParseUint(port, 10, 16)
	if err != nil || n == 65535 {
		return "", fmt.Errorf("there is no port after %s", port)
	}
	return net.JoinHostPort(host, strconv.FormatUint(n+1, 10)), nil
}
