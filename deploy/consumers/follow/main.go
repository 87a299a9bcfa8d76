// Command follow prints each change of the net paid, and where promises stand, from the events of
// an Amends ledger over NATS JetStream: a consumer to copy.
//
//	go run ./deploy/consumers/follow nats://127.0.0.1:4222 TOKEN
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// event has what this consumer needs of a CloudEvent.
type event struct {
	Source    string `json:"source"` // /merchants/ID
	Time      string `json:"time"`
	Subject   string `json:"subject"` // payouts/NUMBER
	NetAmount string `json:"netamount"`
	Currency  string `json:"currency"`
	Promise   string `json:"promise"`
	Standing  string `json:"standing"`
	Merged    string `json:"merged"`
}

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: follow nats://HOST:PORT TOKEN")
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := follow(ctx, os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "follow:", err)
		os.Exit(1)
	}
}

func follow(ctx context.Context, url, token string) error {
	conn, err := nats.Connect(url, nats.Token(token))
	if err != nil {
		return err
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		return err
	}
	// The server remembers how far a durable consumer has come.
	consumer, err := js.CreateOrUpdateConsumer(ctx, "AMENDS_EVENTS", jetstream.ConsumerConfig{
		Durable: "follow-go", FilterSubject: "amends.events.>", AckPolicy: jetstream.AckExplicitPolicy,
	})
	if err != nil {
		return err
	}
	messages, err := consumer.Messages()
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, messages.Stop)()
	epoch := ""
	for {
		m, err := messages.Next()
		if ctx.Err() != nil { // it was told to stop
			return nil
		}
		if err != nil {
			return err
		}
		if now := m.Headers().Get("Ledger-Epoch"); now != epoch { // store it with your own data, to notice each restore once
			epoch = now
			fmt.Fprintln(os.Stderr, "the ledger went live or was restored: discard what earlier epochs published after position", m.Headers().Get("Ledger-Last-Common-Position"))
		}
		var e event
		if err := json.Unmarshal(m.Data(), &e); err != nil {
			return err
		}
		if e.NetAmount != "" {
			fmt.Println(e.Time, e.Source, e.Subject, e.NetAmount, e.Currency)
		}
		if e.Standing != "" {
			fmt.Println(e.Time, e.Source, "promise", e.Promise, e.Standing)
		}
		if e.Merged != "" {
			fmt.Println(e.Time, e.Source, "promise", e.Merged, "merged")
		}
		if err := m.Ack(); err != nil { // behind what was done: an event can come twice, and none is left out
			return err
		}
	}
}
