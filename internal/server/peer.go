package server

import (
	"net"
	"net/url"
	"os"
	"strings"

	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/problem"
)

// me is who this process is among the ledger's nodes.
func (o *Options) me(l net.Listener) members.Member {
	address := strings.TrimSuffix(o.Config.Text("serve.peer"), "/")
	if address != "" {
		return members.Member{ID: address, Address: address}
	}
	host, err := os.Hostname()
	if err != nil {
		host = "unknown host"
	}
	return members.Member{ID: host + " " + l.Addr().String() + " " + string(o.Home)}
}

// checkPeer is an error if callers' tokens would cross the network in the clear.
func (o *Options) checkPeer() error {
	u, err := url.Parse(o.Config.Text("serve.peer"))
	if err != nil || u.Scheme != "http" || isLoopback(u.Hostname()) {
		return nil
	}
	return problem.Usage("serve.peer %s: must use https, because callers' tokens are forwarded to it", u)
}
