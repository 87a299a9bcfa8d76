package console

import (
	"net/http"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// The answer to a request needs no decision, but its customer is waiting. So the menu counts it until
// To do has shown it. That decides nothing, so the browser remembers it.

// answersKept is the longest that the API lists an answer.
const answersKept = 7 * 24 * time.Hour

// IsAnswer reports whether a task only says what somebody decided about the person's request.
func IsAnswer(t *types.Task) bool {
	decided := t.Kind == "approved" || t.Kind == "rejected" || t.Kind == "cancelled" || t.Kind == "dismissed" || t.Kind == "upheld"
	return decided && !t.Unpaid
}

// AnswersCookie has the time of the newest answer that was shown. Colleagues may share a browser.
func (v *Visit) AnswersCookie() string {
	return "amends_seen_" + HashOf(v.Merchant.ID()+"\n"+v.Caller.Subject)
}

// NewAnswers counts the answers that were not shown yet, and returns the newest one's time in microseconds.
func (v *Visit) NewAnswers(tasks []types.Task) (n int, newest int64) {
	if v.ShowsAnswers {
		return 0, 0
	}
	var seen int64
	if k, err := CookieOf(v.Request, v.AnswersCookie()); err == nil {
		seen, _ = strconv.ParseInt(k.Value, 10, 64) // a malformed one has seen nothing
	}
	for _, t := range tasks {
		if IsAnswer(&t) && !t.Yours && t.Since != nil && t.Since.UnixMicro() > seen {
			n++
			newest = max(newest, t.Since.UnixMicro())
		}
	}
	return n, newest
}

func noteAnswersShown(v *Visit, tasks []types.Task) {
	n, newest := v.NewAnswers(tasks)
	v.ShowsAnswers = true
	if n == 0 {
		return
	}
	k := Cookie(v.Request, v.AnswersCookie(), strconv.FormatInt(newest, 10))
	k.MaxAge = int(answersKept / time.Second)
	http.SetCookie(v.Writer, k)
}
