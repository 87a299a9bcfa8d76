// Command bank is an example of what a bank offers to the rail "http": the API of
// rails/bank/openapi.yaml, with a book of its own in a file. It moves no money. Read it to write
// your own, or run it to try a connection:
//
//	umask 077 # secrets that others can read are refused
//	openssl rand -hex 32 > bank.token
//	(printf whsec_; openssl rand -base64 32) > bank.secret
//	go run ./deploy/bank --token bank.token --secret bank.secret --tell http://127.0.0.1:8787/v1/rails/http/callbacks
//
// Accounts that begin with 00 are closed; payments to those that begin with 99 are pending
// at first. POST /payments/REFERENCE/return, with the token, makes a paid transfer come back.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) error {
	listen := flag.String("listen", "127.0.0.1:8790", "`address` to listen on")
	file := flag.String("book", "bank.jsonl", "`file` with the book")
	token := flag.String("token", "bank.token", "`file` with the token that the ledger sends")
	secret := flag.String("secret", "", "`file` with the secret that messages are signed with")
	to := flag.String("tell", "", "`address` that messages go to")
	balance := flag.String("balance", "100000.00", "opening `balance` of the account")
	currency := flag.String("currency", "CNY", "`code` of its currency, which must have two decimal places")
	flag.Parse()
	opening, err := cents(*balance)
	if err != nil {
		return err
	}
	known, err := readSecret(*token)
	if err != nil {
		return err
	}
	book, err := openBook(*file, *currency, opening)
	if err != nil {
		return err
	}
	defer book.Close()
	b := &bank{token: known, book: book}
	if *to != "" {
		if b.tell, err = teller(ctx, *to, *secret); err != nil {
			return err
		}
	}
	go func() {
		for ctx.Err() == nil {
			time.Sleep(3 * time.Second)
			b.settle()
		}
	}()
	server := &http.Server{Addr: *listen, Handler: b.handler(), ReadHeaderTimeout: 5 * time.Second}
	go func() {
		<-ctx.Done()
		_ = server.Close()
	}()
	log.Printf("example bank at http://%s, %s %s in the account", *listen, *currency, text(book.available()))
	if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func readSecret(name string) (string, error) {
	b, err := os.ReadFile(name)
	if err != nil {
		return "", err
	}
	if len(bytes.TrimSpace(b)) == 0 {
		return "", fmt.Errorf("%s is empty", name)
	}
	return strings.TrimSpace(string(b)), nil
}

// teller sends a message for each payment that has changed, again and again until somebody
// has heard it.
func teller(ctx context.Context, to, file string) (func(payment), error) {
	secret, err := readSecret(file)
	if err != nil {
		return nil, err
	}
	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		return nil, err
	}
	client := &http.Client{Timeout: 15 * time.Second}
	return func(p payment) {
		go func() {
			for wait := time.Second; ctx.Err() == nil && wait < time.Hour; wait *= 2 {
				if err := send(ctx, client, key, to, p); err == nil {
					return
				}
				time.Sleep(wait)
			}
		}()
	}, nil
}

func send(ctx context.Context, client *http.Client, key *standardwebhooks.Webhook, to string, p payment) error {
	now := time.Now()
	body, err := json.Marshal(map[string]any{"type": "payment.updated", "timestamp": now.UTC(), "data": p})
	if err != nil {
		return err
	}
	id := "msg_" + p.Reference + "_" + p.State // the same for every repeat
	signature, err := key.Sign(id, now, body)
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, to, bytes.NewReader(body))
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("webhook-id", id)
	r.Header.Set("webhook-timestamp", strconv.FormatInt(now.Unix(), 10))
	r.Header.Set("webhook-signature", signature)
	answer, err := client.Do(r)
	if err != nil {
		return err
	}
	answer.Body.Close()
	if answer.StatusCode/100 != 2 {
		return fmt.Errorf("the server returned %s", answer.Status)
	}
	return nil
}
