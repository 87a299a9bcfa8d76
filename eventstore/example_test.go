package eventstore_test

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
)

// Append to a stream at an expected revision, and read the log.
func Example() {
	ctx := context.Background()
	dir, err := os.MkdirTemp("", "amends")
	check(err)
	defer os.RemoveAll(dir)
	store, err := segment.Open(ctx, segment.Options{Dir: dir})
	check(err)
	defer store.Close()

	for range 2 { // the second write expects an empty stream too, and is rejected
		event := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Now(), Data: []byte("{}")}
		_, err := store.Append(ctx, eventstore.Write{Stream: "notes", Expect: eventstore.At(-1), Events: []eventstore.Event{event}})
		fmt.Println("appended:", err == nil)
	}
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		check(err)
		fmt.Println(e.Stream, e.Revision, e.Type)
	}
	// Output:
	// appended: true
	// appended: false
	// notes 0 Noted
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
