package vault

import (
	"errors"
	"fmt"
	"slices"
	"time"
)

// writeLoop is the only writer. It takes everything that waits, writes it in one
// transaction and answers all: many callers share each sync.
func (v *file) writeLoop() {
	defer close(v.ended)
	var batch []*task
	var began time.Time // the last transaction, for so many callers
	var served int
	for {
		batch = batch[:0]
		select {
		case t := <-v.queue:
			batch = v.gather(append(batch, t))
		case <-v.closing:
			v.ending = v.place() // else whoever opens it next has to
			return               // who still waits in the queue sees that the writer has ended
		}
		if wait := pace - time.Since(began); wait > 0 && served+len(batch) >= crowd {
			time.Sleep(wait)
			batch = v.gather(batch)
		}
		began, served = time.Now(), len(batch)
		written, err := v.writeBatch(batch)
		v.remember(written, batch, err)
		for _, t := range batch {
			t.done <- v.outcome(t, err)
		}
		if !slices.ContainsFunc(batch, func(t *task) bool { return len(t.values) > maxCachedAtOnce }) {
			v.placeSome() // an import outruns the stretches, and writeBatch would sort its rows again
		}
	}
}

// Of single new customers that come in a crowd, as a busy service has them, a
// transaction each time somebody waits takes more of a processor than the payouts
// themselves. So one begins at most every pace then, which adds as much to the two
// syncs that a new customer waits for. A few callers don't wait.
const (
	pace  = 4 * time.Millisecond
	crowd = 4 // callers in two transactions
)

// writeBatch carries out a batch: erasures first, so that no value is found and then
// erased, and then all new rows in one transaction. A crash before its commit leaves
// nothing of them, and nobody has been told otherwise.
func (v *file) writeBatch(batch []*task) (*writer, error) {
	erases := func(t *task) bool { return t.erase != "" }
	if v.unsure || len(v.fresh.byName) >= 2*maxFresh || slices.ContainsFunc(batch, erases) {
		if err := v.place(); err != nil {
			return nil, err
		}
	}
	for _, t := range batch {
		if !erases(t) {
			continue
		}
		if err := v.eraseRow(t); err != nil {
			return nil, err
		}
	}
	w := &writer{v: v, rows: make(map[whom]*entry)}
	if err := w.issue(batch); err != nil {
		return nil, err
	}
	for _, t := range batch {
		for _, value := range t.values {
			t.subjects = append(t.subjects, w.rows[whom{t.kind, value.form}].subject)
		}
	}
	return w, nil
}

// remember brings memory up to what is durable now.
func (v *file) remember(w *writer, batch []*task, err error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, t := range batch {
		if t.erase != "" { // also after an error: whether the row is there, the next reader sees
			v.erasures++
			for _, name := range append(t.names, t.erase) {
				v.byName.remove(name)
			}
			v.byValue.remove(t.erased)
		}
	}
	if err != nil {
		v.unsure = true
		return
	}
	for _, bare := range w.adopted {
		v.byValue.remove(bare)
		v.erasures++ // who reads such a row meanwhile must not keep it
	}
	for _, name := range w.renamed {
		v.byName.remove(name)
	}
	for _, t := range batch {
		if len(t.values) > maxCachedAtOnce {
			continue
		}
		for _, value := range t.values {
			e := w.rows[whom{t.kind, value.form}]
			v.byValue.put(e.whom, e)
			v.byName.put(e.subject.Pseudonym, e)
		}
	}
	for _, e := range w.added {
		v.fresh.put(e)
	}
}

// outcome is the answer to one task of a batch. An erasure is only done when the
// write-ahead log, which still has the page with the value, was emptied.
func (v *file) outcome(t *task, err error) error {
	switch {
	case err != nil || t.erase == "":
		return err
	case t.unknown:
		return ErrUnknown
	}
	return v.truncateLog()
}

// truncateLog moves the write-ahead log into the database and empties it.
func (v *file) truncateLog() error {
	var busy, pages, moved int
	if err := v.write.QueryRow(`PRAGMA wal_checkpoint(TRUNCATE)`).Scan(&busy, &pages, &moved); err != nil {
		return fmt.Errorf("truncate write-ahead log: %w", err)
	}
	if busy != 0 {
		return errors.New("truncate write-ahead log: blocked by a reader; repeat the erasure")
	}
	return nil
}
