package kurrent

import (
	"context"
	"net"
	"sync/atomic"

	"google.golang.org/grpc/credentials"
)

// Interruptions counts the connections that were made or given up. While it stays the same, the
// server has not been restarted or replaced.
func (s *Store) Interruptions() uint64 { return s.remote.interruptions.Load() }

// countingTransport counts connections, including those that gRPC makes again by itself.
type countingTransport struct {
	credentials.TransportCredentials
	connections *atomic.Uint64
}

func (t countingTransport) ClientHandshake(ctx context.Context, authority string, conn net.Conn) (net.Conn, credentials.AuthInfo, error) {
	t.connections.Add(1)
	return t.TransportCredentials.ClientHandshake(ctx, authority, conn)
}

func (t countingTransport) Clone() credentials.TransportCredentials {
	return countingTransport{t.TransportCredentials.Clone(), t.connections}
}
