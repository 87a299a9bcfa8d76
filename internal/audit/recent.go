package audit

import "time"

// recent is a map that forgets what was not touched for a while: an entry stays
// for at least keep, and for less than twice that. A keep of zero forgets nothing.
// It is two maps of which the older is dropped as a whole.
type recent[V any] struct {
	young, old map[uint64]V
	began      time.Time // of young
	forgot     bool      // something
}

func (r *recent[V]) get(key uint64) (v V, ok bool) {
	if v, ok = r.young[key]; ok {
		return v, true
	}
	v, ok = r.old[key]
	return v, ok
}

func (r *recent[V]) put(key uint64, v V) {
	if r.young == nil {
		r.young = map[uint64]V{}
	}
	r.young[key] = v
}

func (r *recent[V]) drop(key uint64) {
	delete(r.young, key)
	delete(r.old, key)
}

// turn tells the time, which never goes back.
func (r *recent[V]) turn(now time.Time, keep time.Duration) {
	if keep <= 0 {
		return
	}
	if r.began.IsZero() {
		r.began = now
	}
	if now.Sub(r.began) < keep {
		return
	}
	r.forgot = r.forgot || len(r.old) > 0
	r.old, r.young, r.began = r.young, nil, now
}
