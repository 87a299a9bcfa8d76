package claimpage

import (
	"context"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/claims"
)

// openingTimeout is the longest that a page waits for its opening to be recorded.
const openingTimeout = time.Second

// previewAgent matches the programs that fetch a link for a chat app's preview or a safety check.
// The apps' own browsers do not match, nor do phones of the brand Cubot.
var previewAgent = regexp.MustCompile(`(?i)bot[/;)-]|bot$|telegrambot|twitterbot|spider|crawler|preview|externalhit|^whatsapp/`)

// isPreview reports whether a request says that no person is looking at the page. A form that it
// sends afterwards still counts as an opening.
func isPreview(r *http.Request) bool {
	purpose := r.Header.Get("Sec-Purpose") + r.Header.Get("Purpose") + r.Header.Get("X-Purpose")
	return r.Method == http.MethodHead || strings.Contains(purpose, "prefetch") || strings.Contains(purpose, "preview") || previewAgent.MatchString(r.UserAgent())
}

// recordOpening never fails the page: the next visit tries again.
func (v *visit) recordOpening(view claims.View) {
	if view.Opened {
		return
	}
	ctx, cancel := context.WithTimeout(v.r.Context(), openingTimeout)
	defer cancel()
	if err := v.o.Claims.Opened(ctx, v.token); err != nil {
		v.warn("claim page: opening not recorded", err)
	}
}
