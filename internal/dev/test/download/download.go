//go:build long

// Package download lets a browser test wait for a file that Chromium downloads.
package download

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// File calls start, which must begin one download in the tab, and returns the path of the complete
// file. Watching the directory is not enough: Chromium first creates an empty file of the final name.
func File(tab context.Context, t testing.TB, start func()) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(tab, poll.Timeout)
	defer cancel()
	progress := chromedp.BrowserEvents(ctx, browser.DownloadProgress)
	if _, err := chromedp.CallBrowser(ctx, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior:         browser.SetDownloadBehaviorBehaviorAllow,
		BrowserContextID: chromedp.FromContext(tab).BrowserContextID,
		DownloadPath:     t.TempDir(),
		EventsEnabled:    new(true),
	}); err != nil {
		t.Fatal(err)
	}
	start()
	for event, err := range progress {
		if err != nil {
			t.Fatalf("waiting for a download: %v", err)
		}
		if event.State == browser.DownloadProgressStateCompleted {
			return event.FilePath
		}
		if event.State == browser.DownloadProgressStateCanceled {
			break
		}
	}
	t.Fatal("the download was cancelled")
	return ""
}
