// Command follow reacts to each payout that ends, from the events of an Amends ledger over NATS JetStream.
// It is a consumer to copy. To keep sums or tables, use the client's Subscribe instead: NATS keeps only
// recent events, and may deliver one twice.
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
	ID       string `json:"id"`
	Type     string `json:"type"`
	Source   string `json:"source"`   // /merchants/ID
	Subject  string `json:"subject"`  // payouts/NUMBER
	External string `json:"external"` // your ticket
	Livemode bool   `json:"livemode"` // false in the sandbox
}

var endings = []string{"PayoutPaid", "PayoutFailed", "PayoutCancelled", "PayoutRejected", "PayoutExpired", "PayoutReturned", "ReturnReversed"}

// react is your own work, such as a note in the ticket. It may get an event again, with the same ID.
func react(e event) error {
	_, err := fmt.Println(e.ID, e.Type, e.Source, e.Subject, "live:", e.Livemode, e.External)
	return err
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
	config := jetstream.ConsumerConfig{
		Durable:   "follow-go", // the server remembers how far it has come
		AckPolicy: jetstream.AckExplicitPolicy,
		// After a crash, JetStream waits 30 seconds before it redelivers. Without this limit, it would send
		// later events first.
		MaxAckPending: 1,
	}
	for _, name := range endings {
		config.FilterSubjects = append(config.FilterSubjects, "amends.events.*."+name)
	}
	consumer, err := js.CreateOrUpdateConsumer(ctx, "AMENDS_EVENTS", config)
	if err != nil {
		return err
	}
	messages, err := consumer.Messages()
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, messages.Stop)()
	for {
		m, err := messages.Next()
		if ctx.Err() != nil { // it was told to stop
			return nil
		}
		if err != nil {
			return err
		}
		var e event
		if err := json.Unmarshal(m.Data(), &e); err != nil {
			return err
		}
		if err := react(e); err != nil {
			return err
		}
		if err := m.Ack(); err != nil { // only after the work, so that a crash loses no event
			return err
		}
	}
}
