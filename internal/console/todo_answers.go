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

// isAnswer reports whether a task only says what somebody decided about the person's request.
func isAnswer(t *types.Task) bool {
	decided := t.Kind == "approved" || t.Kind == "rejected" || t.Kind == "cancelled" || t.Kind == "dismissed" || t.Kind == "upheld"
	return decided && !t.Unpaid
}

// answersCookie has the time of the newest answer that was shown. Colleagues may share a browser.
func (v *visit) answersCookie() string {
	return "amends_seen_" + hashOf(v.merchant.ID()+"\n"+v.caller.Subject)
}

// newAnswers counts the answers that were not shown yet, and returns the newest one's time in microseconds.
func (v *visit) newAnswers(tasks []types.Task) (n int, newest int64) {
	if v.showsAnswers {
		return 0, 0
	}
	var seen int64
	if k, err := cookieOf(v.Request, v.answersCookie()); err == nil {
		seen, _ = strconv.ParseInt(k.Value, 10, 64) // a malformed one has seen nothing
	}
	for _, t := range tasks {
		if isAnswer(&t) && !t.Yours && t.Since != nil && t.Since.UnixMicro() > seen {
			n++
			newest = max(newest, t.Since.UnixMicro())
		}
	}
	return n, newest
}

func noteAnswersShown(v *visit, tasks []types.Task) {
	n, newest := v.newAnswers(tasks)
	v.showsAnswers = true
	if n == 0 {
		return
	}
	k := cookie(v.Request, v.answersCookie(), strconv.FormatInt(newest, 10))
	k.MaxAge = int(answersKept / time.Second)
	http.SetCookie(v.w, k)
}
