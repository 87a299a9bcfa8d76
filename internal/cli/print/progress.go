package print

import (
	"time"

	"github.com/schollz/progressbar/v3"
)

// Progress is a bar of so many of something on a terminal, and nothing elsewhere.
// Work that is over at once does not show one.
func (p *Printer) Progress(total int, unit string) (told func(done int), over func()) {
	if !IsTerminal(p.Err) {
		return func(int) {}, func() {}
	}
	var bar *progressbar.ProgressBar
	began := time.Now()
	told = func(done int) {
		if bar == nil && time.Since(began) < time.Second {
			return
		}
		if bar == nil {
			bar = progressbar.NewOptions(total,
				progressbar.OptionSetWriter(p.Err), progressbar.OptionThrottle(100*time.Millisecond),
				progressbar.OptionShowCount(), progressbar.OptionShowIts(), progressbar.OptionSetItsString(unit),
				progressbar.OptionSetPredictTime(true), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(30),
			)
		}
		bar.Set(min(done, total))
	}
	return told, func() {
		if bar != nil {
			bar.Finish()
		}
	}
}

// Reading is progress of a table that is looked through: how many rows there are shows at its
// end.
func (p *Printer) Reading(unit string) (read func(rows, of int), over func()) {
	if !IsTerminal(p.Err) {
		return nil, func() {}
	}
	bar := progressbar.NewOptions(-1,
		progressbar.OptionSetWriter(p.Err), progressbar.OptionThrottle(100*time.Millisecond),
		progressbar.OptionShowCount(), progressbar.OptionShowIts(), progressbar.OptionSetItsString(unit), progressbar.OptionClearOnFinish(),
	)
	return func(rows, _ int) { bar.Set(rows) }, func() { bar.Finish() }
}
