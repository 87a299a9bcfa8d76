package shell

import (
	"bufio"
	"bytes"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/internal/network/inprocess"
)

// LiveWrite bounds one write to a page that takes nothing.
const LiveWrite = 10 * time.Second

// Live tells an open page that something changed: the API's own feed, for as long as it
// lets this person have it. The page then asks for itself again.
func (c *Console) Live(w http.ResponseWriter, r *http.Request) {
	token := TokenOf(r)
	if token == "" {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	after, err := strconv.ParseInt(r.URL.Query().Get("after"), 10, 64)
	if err != nil || after < 0 {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	feed := "http://localhost/v1/merchants/" + url.PathEscape(r.URL.Query().Get("merchant")) + "/changes?after=" + strconv.FormatInt(after, 10)
	ask, err := http.NewRequestWithContext(r.Context(), http.MethodGet, feed, nil)
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	ask.Header.Set("Authorization", "Bearer "+token)
	ask.Header.Set("Accept", "text/event-stream")
	if last := r.Header.Get("Last-Event-ID"); last != "" {
		ask.Header.Set("Last-Event-ID", last)
	} else {
		ask.Header.Set("Ledger-Epoch", "current") // the page has just been given its position
	}
	answer, err := (&inprocess.Transport{Handler: c.Options.API, Remote: r.RemoteAddr, Log: c.Options.Log}).RoundTrip(ask)
	if err != nil {
		return // who asked is gone
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		w.WriteHeader(answer.StatusCode)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("X-Accel-Buffering", "no")
	ctl := http.NewResponseController(w)
	if ctl.Flush() != nil { // in a quiet shop, only the headers tell the page that the feed works
		return
	}
	lines := bufio.NewReader(answer.Body)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return // it ends now and then, and the page comes back
		}
		if bytes.HasPrefix(line, []byte("event:")) {
			continue // one name for all, so that the script need not know each
		}
		if err := ctl.SetWriteDeadline(time.Now().Add(LiveWrite)); err != nil && !errors.Is(err, http.ErrNotSupported) {
			return
		}
		if _, err := w.Write(line); err != nil {
			return
		}
		if len(line) == 1 && ctl.Flush() != nil {
			return
		}
	}
}

// staysLive reports whether a refresh would show the same page. After most forms it would not, but a
// code page that has refused a code still has to show what the next one does.
func staysLive(v *Visit, name string) bool {
	isPayout := name == "record" || name == "batch"
	showsItAgain := isPayout && slices.Contains([]string{"show", "confirm", "resend"}, v.Action())
	return v.Method != http.MethodPost || v.IsForwarded() || showsItAgain
}
