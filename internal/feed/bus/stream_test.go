package bus_test

import (
	"testing"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

func TestStreamIsNeverCompressed(t *testing.T) {
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	server, store := natstest.New(t), newStore(t)
	conn, err := server.Dial(t.Context())
	check(err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	check(err)
	for n, name := range []string{"a new stream", "that of an earlier release"} {
		check(write(store, "m1", n))
		f, stop := run(t, bus.Options{Store: store, Dial: server.Dial, Keeper: &follow.Memory{}})
		reaches(t, f, store)
		stop()
		stream, err := js.Stream(t.Context(), bus.Stream)
		check(err)
		info := stream.CachedInfo()
		if info.Config.Compression != jetstream.NoCompression || info.State.Msgs != uint64(n+1) {
			t.Errorf("%s has compression %v and %d messages", name, info.Config.Compression, info.State.Msgs)
		}
		info.Config.Compression = jetstream.S2Compression
		_, err = js.UpdateStream(t.Context(), info.Config)
		check(err)
	}
}
