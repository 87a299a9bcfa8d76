// Command webhook takes a merchant's events from an Amends ledger, and prints the payouts that
// were paid:
//
//	WEBHOOK_SECRET=whsec_… webhook 127.0.0.1:8080
//
// Put something with TLS in front of it: the ledger calls https.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// event is what this program needs of a CloudEvent. Others come with members that it leaves out.
type event struct {
	ID       string `json:"id"`
	Revision int64  `json:"revision"` // counts the merchant's events, without a gap

	Subject   string `json:"subject"` // payouts/NUMBER
	NetAmount string `json:"netamount"`
	Currency  string `json:"currency"`
	Promise   string `json:"promise"`
	Standing  string `json:"standing"`
}

// handle does the work. The same event may come again: what must happen once is stored under
// its id, in the same transaction as the work.
func handle(e event) error {
	if e.NetAmount != "" { // money went out, or came back
		fmt.Println(strings.TrimPrefix(e.Subject, "payouts/"), e.NetAmount, e.Currency)
	}
	if e.Standing == "unpaid" {
		fmt.Println(e.Promise, "is unpaid")
	}
	return nil
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: WEBHOOK_SECRET=whsec_… webhook HOST:PORT")
	}
	key, err := standardwebhooks.NewWebhook(os.Getenv("WEBHOOK_SECRET"))
	if err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("listening on http://%s", listener.Addr())
	log.Fatal(http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
		if err != nil {
			http.Error(w, "not whole", http.StatusBadRequest)
			return
		}
		if err := key.Verify(body, r.Header); err != nil { // over the bytes as they came, before anything reads them
			http.Error(w, "not signed", http.StatusUnauthorized)
			return
		}
		var e event
		if err = json.Unmarshal(body, &e); err == nil {
			err = handle(e)
		}
		if err != nil { // the event comes again
			http.Error(w, "not done", http.StatusInternalServerError)
			return
		}
		w.WriteHeader(http.StatusNoContent)
	})))
}
