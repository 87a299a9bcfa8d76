package continuous

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/problem"
)

const listAdvice = "list the series and their restore points with amends backup ls ADDRESS --secrets FILE"

// choose finds the restore point that at names; see Download.
func (a *Archive) choose(ctx context.Context, at string) (h head, snap snapshot, p point, err error) {
	name, when, both := strings.Cut(at, "@")
	if !both && !seriesName.MatchString(name) {
		name, when = "", at
	}
	var limit time.Time
	if when != "" {
		if limit, err = time.Parse(time.RFC3339, when); err != nil {
			return h, snap, p, problem.Usage("--at %s: expected a series, a time such as 2026-03-02T01:00:00Z, or SERIES@TIME", problem.Quoted(at))
		}
	}
	if h, err = a.chooseSeries(ctx, name); err != nil {
		return h, snap, p, err
	}
	if when == "" || !limit.Before(h.Point.MadeAt) {
		return h, h.Snapshots[len(h.Snapshots)-1], *h.Point, nil
	}
	if oldest := h.Snapshots[0].MadeAt; limit.Before(oldest) {
		return h, snap, p, problem.NotFound(fmt.Sprintf("the oldest restore point of series %s is %s", h.Series, oldest.Format(time.RFC3339Nano)), listAdvice)
	}
	for _, s := range h.Snapshots {
		if !s.MadeAt.After(limit) {
			snap = s
		}
	}
	err = a.readStream(ctx, h.dataDir(), snap.From, h.Data, func(r record) error {
		if r.kind != pointRecord {
			return nil
		}
		var next point
		if err := json.Unmarshal(r.data, &next); err != nil {
			return err
		}
		if !next.MadeAt.After(limit) {
			p = next
		}
		if !next.MadeAt.Before(limit) {
			return errStop
		}
		return nil
	})
	return h, snap, p, err
}

// chooseSeries returns the named series, or the only one that no other has replaced.
func (a *Archive) chooseSeries(ctx context.Context, name string) (head, error) {
	all, err := a.List(ctx)
	if err != nil {
		return head{}, err
	}
	all = slices.DeleteFunc(all, func(s Series) bool { return name != "" && s.Name != name || name == "" && s.Replaced })
	var described []string
	for _, s := range all {
		if s.Err != nil {
			return head{}, s.Err
		}
		described = append(described, fmt.Sprintf("%s (%s as of %s)", s.Name, problem.Counted(s.Events, "event"), s.Newest.Format(time.RFC3339)))
	}
	switch {
	case len(all) == 1:
		return all[0].head, nil
	case len(all) > 1:
		return head{}, &problem.Problem{
			Exit: problem.ExitConflict, Code: "BACKUP_AMBIGUOUS", Message: "several copies of the ledger have written to " + a.String() + ": " + strings.Join(described, ", "),
			Why: "a restored or copied ledger ran with the same backup.to while the original was still in use",
			Try: "choose the series of the real ledger with --at SERIES, and delete the others",
		}
	case name != "":
		return head{}, problem.NotFound("series "+problem.Quoted(name)+" not found in "+a.String(), listAdvice)
	}
	return head{}, problem.NotFound("no complete backup found in "+a.String(), "check the address: it must be the service's backup.to")
}
