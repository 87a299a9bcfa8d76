package evidence

import (
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// summary is the story's conclusion in every language, for a reader who opens the file as text or
// in the verifier page.
func summary(story *replay.Story, order *types.Compensation, whole bool) (all []bundle.Line, err error) {
	zone, err := time.LoadLocation(story.Zone)
	if err != nil {
		return nil, err
	}
	for _, lang := range explain.Langs() {
		lines := narrative.Of(story, narrative.Options{Lang: lang, Zone: zone, Partial: !whole, Compensation: order}).Lines()
		if story.Scope != nil {
			lines = append(lines, texts.In(string(lang)).Say("evidence.order"))
		}
		if !whole {
			lines = append(lines, texts.In(string(lang)).Say("evidence.scope"))
		}
		for _, line := range lines {
			all = append(all, bundle.Line{Lang: string(lang), Text: oneLine(line)})
		}
	}
	return all, nil
}

// oneLine keeps what users typed from breaking or reordering a line of the file.
func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) {
			return ' '
		}
		return r
	}, text)
}
