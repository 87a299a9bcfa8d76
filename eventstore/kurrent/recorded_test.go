package kurrent_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/EventStore/EventStore-Client-Go/v4/esdb"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/gossip"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"

	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
)

// Embedded, so that the test binary runs without the checkout.
//
//go:embed testdata/recorded.jsonl
var recording []byte

// recordedCall is a line of the recording; testdata/README.md describes the fields.
type recordedCall struct {
	Case, Op, Stream, Type, Link, User string
	Expect, From                       any
	Events                             []string
	Bytes                              int
	Count                              uint64
	Backwards                          bool
	Metadata                           json.RawMessage
	Got                                response
}

type response struct {
	Revision *uint64
	Position string
	Wrong    map[string]any `json:"wrong_expected_version"`
	Messages []string
	Open     bool
	Error    *callError
}

type callError struct {
	Code, Message string
	Trailers      map[string]string
}

// TestRecordedResponses requires the exact responses of KurrentDB 26.1.0 from the fake. From the fake
// as an older version, and from the server that AMENDS_TEST_KURRENT names, it requires what the
// adapter relies on. Nobody else may write to that server meanwhile.
func TestRecordedResponses(t *testing.T) {
	var cases [][]recordedCall
	for line := range bytes.Lines(recording) {
		var c recordedCall
		d := json.NewDecoder(bytes.NewReader(line))
		d.DisallowUnknownFields()
		if err := d.Decode(&c); err != nil {
			t.Fatal(err)
		}
		if len(cases) == 0 || cases[len(cases)-1][0].Case != c.Case {
			cases = append(cases, nil)
		}
		cases[len(cases)-1] = append(cases[len(cases)-1], c)
	}
	run := func(t *testing.T, c *cluster) {
		for _, calls := range cases {
			t.Run(calls[0].Case, func(t *testing.T) { c.replay(t, calls) })
		}
	}
	for _, version := range []string{recordedVersion, "23.10.8", "22.10.5"} {
		t.Run("fake "+version, func(t *testing.T) {
			if testing.Short() && version == "22.10.5" {
				t.Skip("long: its subscriptions do not say when they have caught up")
			}
			c := dialCluster(t, fakeOf(t, version, 3).URL())
			c.exact = version == recordedVersion
			run(t, c)
		})
	}
	t.Run("real", func(t *testing.T) {
		address := os.Getenv("AMENDS_TEST_KURRENT")
		if address == "" {
			t.Skip("SKIPPED: AMENDS_TEST_KURRENT names no server")
		}
		c := dialCluster(t, address)
		c.real = true
		run(t, c)
	})
}

// cluster is a client that shares no code with the adapter.
type cluster struct {
	config           *esdb.Configuration
	leader, follower streams.StreamsClient
	real             bool
	exact            bool // its responses must be the recorded ones in every detail
}

func dialCluster(t *testing.T, address string) *cluster {
	config, err := esdb.ParseConnectionString(regexp.MustCompile(`^kurrentdb`).ReplaceAllString(address, "esdb"))
	if err != nil {
		t.Fatal("the address of the server cannot be parsed") // the error may contain the password
	}
	transport := insecure.NewCredentials()
	if !config.DisableTLS {
		transport = credentials.NewTLS(&tls.Config{MinVersion: tls.VersionTLS12, RootCAs: config.RootCAs, InsecureSkipVerify: config.SkipCertificateVerification})
	}
	dial := func(address string) *grpc.ClientConn {
		conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(transport))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		return conn
	}
	seed := config.Address
	if len(config.GossipSeeds) > 0 {
		seed = config.GossipSeeds[0].String()
	}
	conn := dial(seed)
	c := &cluster{config: config, leader: streams.NewStreamsClient(conn)}
	info, err := gossip.NewGossipClient(conn).Read(c.as(t.Context(), ""), &shared.Empty{})
	if err != nil {
		t.Fatal(err)
	}
	if len(info.GetMembers()) == 1 { // it may advertise an address that only its container has
		return c
	}
	for _, m := range info.GetMembers() {
		client := streams.NewStreamsClient(dial(net.JoinHostPort(m.GetHttpEndPoint().GetAddress(), fmt.Sprint(m.GetHttpEndPoint().GetPort()))))
		switch {
		case m.GetIsAlive() && m.GetState() == gossip.MemberInfo_Leader:
			c.leader = client
		case m.GetIsAlive() && m.GetState() == gossip.MemberInfo_Follower:
			c.follower = client
		}
	}
	return c
}

// as adds the credentials of a user of the recording.
func (c *cluster) as(ctx context.Context, user string) context.Context {
	header := metadata.Pairs("requires-leader", "true")
	name, password := c.config.Username, c.config.Password
	switch user {
	case "plain":
		name = kurrenttest.PlainUser
	case "wrong":
		name, password = kurrenttest.User, "wrong"
	case "none":
		name = ""
	}
	if name != "" {
		header.Set("authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(name+":"+password)))
	}
	return metadata.NewOutgoingContext(ctx, header)
}

// settleTries is how often a read is repeated on a real server, which updates metadata after it responds.
const settleTries = 20

func (c *cluster) replay(t *testing.T, calls []recordedCall) {
	r := &replayer{cluster: c, client: c.leader, prefix: "test_" + rand.Text() + "-", ids: map[string]*shared.UUID{}}
	if calls[0].Case == "a follower" {
		if r.client = c.follower; r.client == nil {
			t.Skip("SKIPPED: the server has no follower")
		}
	}
	if c.real && slices.ContainsFunc(calls, func(c recordedCall) bool { return c.User != "" }) {
		accepts := func(user string) bool {
			return r.do(t, recordedCall{Op: "read_stream", Stream: "none", Count: 1, User: user}).Error == nil
		}
		if accepts("wrong") || !accepts("plain") {
			t.Skipf("SKIPPED: the server checks no passwords, or has no user %q with the same password", kurrenttest.PlainUser)
		}
	}
	for i, call := range calls {
		diff := c.compare(call, r.do(t, call))
		for try := 0; diff != "" && c.real && call.Count > 0 && try < settleTries; try++ {
			time.Sleep(100 * time.Millisecond)
			diff = c.compare(call, r.do(t, call))
		}
		if diff != "" && c.real && call.Case == "append: size" {
			t.Skip("SKIPPED: the server's MaxAppendSize or MaxAppendEventSize is not that of the recording")
		}
		if diff != "" {
			t.Fatalf("call %d, %s (-recorded +got):\n%s", i+1, call.Op, diff)
		}
	}
}

func (c *cluster) compare(call recordedCall, got response) string {
	if c.exact {
		return difference(call.Got, got)
	}
	return difference(reliedOn(call, call.Got), reliedOn(call, got))
}

// difference compares responses. In the recording, "…" stands for any text.
func difference(want, got response) string {
	matches := func(pattern, text string) bool {
		return regexp.MustCompile(`(?s)^` + strings.ReplaceAll(regexp.QuoteMeta(pattern), "…", ".*") + `$`).MatchString(text)
	}
	return cmp.Diff(want, got, cmpopts.EquateEmpty(), cmp.Comparer(func(a, b string) bool { return matches(a, b) || matches(b, a) }))
}
