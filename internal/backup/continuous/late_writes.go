package continuous

import (
	"context"
	"encoding/json"
)

// A request that was given up may still be applied, and put an older head over a newer one. Not
// every bucket has conditional writes, so each restore point carries its head as well.

// storedPoint is the content of a pointRecord.
type storedPoint struct {
	point
	Head *head `json:"head,omitempty"` // without Point and Data; earlier releases wrote none
}

// newestHead is readHead, advanced to the newest complete restore point.
func (a *Archive) newestHead(ctx context.Context, series string) (head, error) {
	h, err := a.readHead(ctx, series)
	if err != nil {
		return h, err
	}
	entries, err := a.bucket.List(ctx, h.dataDir())
	if err != nil {
		return h, err
	}
	ending, passed := map[mark]object{}, map[mark]bool{h.Data: true}
	for _, e := range entries {
		if o, ok := parseObject(e); ok {
			ending[o.to], passed[o.from] = o, true
		}
	}
	stored := h
	for end, o := range ending {
		if passed[end] {
			continue
		}
		p, err := a.pointAt(ctx, h.dataDir(), o)
		for err == nil && p.Head == nil && o.from != stored.Data && ending[o.from] != (object{}) { // an unfinished upload
			o = ending[o.from]
			p, err = a.pointAt(ctx, h.dataDir(), o)
			if !p.MadeAt.IsZero() {
				break
			}
		}
		if err != nil && !unreadable(err) {
			return h, err
		}
		if err == nil && p.Head != nil && (h.Point == nil || p.MadeAt.After(h.Point.MadeAt) && p.Position >= h.Point.Position) {
			h = *p.Head
			h.Revision, h.Data, h.Point = stored.Revision, o.to, &p.point
		}
	}
	return h, nil
}

// pointAt returns the restore point that an object ends with, if any.
func (a *Archive) pointAt(ctx context.Context, dir string, o object) (p storedPoint, err error) {
	var last record
	err = a.readObject(ctx, dir+o.name(), func(r record) error {
		last = r
		return nil
	})
	if err == nil && last.kind == pointRecord {
		err = json.Unmarshal(last.data, &p)
	}
	return p, err
}
