package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"
)

var errEnough = errors.New("the test has seen enough")

func writeEvents(w http.ResponseWriter, epoch string, positions ...int) {
	w.Header().Set("Ledger-Epoch", epoch)
	for _, position := range positions {
		fmt.Fprintf(w, `{"position":%d,"id":"%s%[1]d"}`+"\n", position, epoch)
	}
}

func TestSubscribeStartsOverWhenItsPositionIsGone(t *testing.T) {
	for _, code := range []string{"POSITION_LOST", "POSITION_AHEAD", "POSITION_UNKNOWN"} {
		c, _ := stub(t, Options{}, func(w http.ResponseWriter, r *http.Request) {
			switch r.URL.Query().Get("after") + " " + r.Header.Get("Ledger-After-Event") + " " + r.Header.Get("Ledger-Epoch") {
			case "7 old7 old":
				writeEvents(w, "old", 8)
			case "8 old8 old":
				answerProblem(w, http.StatusConflict, code, "")
			case "0  ":
				writeEvents(w, "new", 1, 2)
			default:
				<-r.Context().Done()
			}
		})
		view := []string{"old7"}
		err := c.Subscribe(t.Context(), "7 old7 old", func(b EventBatch) error {
			if b.Reset {
				view = nil
			}
			for _, e := range b.Events {
				view = append(view, e.ID)
			}
			if b.Cursor == "2 new2 new" {
				return errEnough
			}
			return nil
		})
		if !errors.Is(err, errEnough) || !slices.Equal(view, []string{"new1", "new2"}) {
			t.Errorf("%s: the view has %v, and the error is %v", code, view, err)
		}
	}
}

func TestSlowHandlerGetsNoEventsOfALostHistory(t *testing.T) {
	t.Parallel()
	handling, startHandling := context.WithCancel(t.Context())
	defer startHandling()
	readAhead, endReadAhead := context.WithCancel(t.Context())
	defer endReadAhead()
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, r *http.Request) {
		switch r.Header.Get("Ledger-After-Event") {
		case "old7":
			writeEvents(w, "old", 8)
		case "old8":
			<-handling.Done()
			writeEvents(w, "old", 9)
		case "old9":
			answerProblem(w, http.StatusConflict, "POSITION_LOST", "")
		case "":
			writeEvents(w, "new", 1, 2)
		default: // the events of both histories now wait for the handler
			endReadAhead()
			<-r.Context().Done()
		}
	})
	var last EventBatch
	err := c.Subscribe(t.Context(), "7 old7 old", func(b EventBatch) error {
		if b.Cursor == "8 old8 old" {
			startHandling()
			<-readAhead.Done()
			return nil
		}
		last = b
		return errEnough
	})
	var ids []string
	for _, e := range last.Events {
		ids = append(ids, e.ID)
	}
	if !errors.Is(err, errEnough) || !last.Reset || !slices.Equal(ids, []string{"new1", "new2"}) {
		t.Errorf("the batch has %v, Reset is %t, and the error is %v", ids, last.Reset, err)
	}
}

func TestSubscribeEndsWithARefusalOrAForeignCursor(t *testing.T) {
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, _ *http.Request) { answerProblem(w, http.StatusForbidden, "FORBIDDEN", "") })
	handle := func(EventBatch) error { return errEnough }
	if p, ok := errors.AsType[*Problem](c.Merchant("m1").Subscribe(t.Context(), "7 id ", handle)); !ok || p.Code != "FORBIDDEN" {
		t.Errorf("got %v, want the refusal", p)
	}
	for _, cursor := range []string{"7", "seven id epoch", "0 id epoch"} {
		if err := c.Subscribe(t.Context(), cursor, handle); err == nil || errors.As(err, new(*Problem)) {
			t.Errorf("the cursor %q: %v", cursor, err)
		}
	}
}

func TestQuietFeedHasItsPatienceFromTheBreak(t *testing.T) {
	t.Parallel()
	const patience = minFeedLife + 100*time.Millisecond
	var connections atomic.Int32
	c, _ := stub(t, Options{Patience: patience}, func(w http.ResponseWriter, _ *http.Request) {
		if connections.Add(1) > 1 {
			writeEvents(w, "", 1)
			return
		}
		_ = http.NewResponseController(w).Flush() // the client then reports what it got
		time.Sleep(patience)
		panic(http.ErrAbortHandler)
	})
	for e, err := range c.Events(t.Context(), EventFilter{Follow: true, Limit: 1}) {
		if err != nil || e.Position != 1 {
			t.Errorf("got %+v, %v", e, err)
		}
	}
}

func TestSubscribeUntilCaughtUp(t *testing.T) {
	t.Parallel()
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.RawQuery {
		case "after=7":
			answerProblem(w, http.StatusConflict, "POSITION_LOST", "")
		case "after=0": // a broken response is not the end
			writeEvents(w, "new", 1)
			w.(http.Flusher).Flush()
			panic(http.ErrAbortHandler)
		case "after=1":
			writeEvents(w, "new", 2)
		case "after=2":
		default:
			answerProblem(w, http.StatusBadRequest, "INVALID_REQUEST", "")
		}
	})
	cursor := "7 old7 old"
	for night := range 2 {
		err := c.Subscribe(t.Context(), cursor, func(b EventBatch) error { cursor = b.Cursor; return nil }, UntilCaughtUp())
		if err != nil || cursor != "2 new2 new" {
			t.Errorf("night %d ends at %q with %v", night, cursor, err)
		}
	}
}
