package vault

import "fmt"

// A value is found by its look-up, and a pseudonym by itself. Both are random, so an
// index has another page for nearly each of them, and to write two pages a row took
// most of what a new customer cost. So a row goes to the end of persons, beside the
// rows before it, and is found in memory until some thousand of them get their places
// in the order of the index: a stretch of neighbours after each batch. Decision record
// 17 says what else was weighed.

const (
	// maxFresh is how many rows wait until it is their turn. More would save little.
	maxFresh = 4_096
	// stretch is how many places are given at once: who comes meanwhile waits some
	// milliseconds.
	stretch = 512
)

// fresh are rows that have no places yet.
type fresh struct {
	byValue map[whom]*entry
	byName  map[string]*entry // by pseudonym
}

func newFresh() fresh { return fresh{make(map[whom]*entry), make(map[string]*entry)} }

func (f *fresh) put(e *entry) {
	f.byValue[e.whom] = e
	f.byName[e.subject.Pseudonym] = e
}

// unplaced are all rows that may have no places.
type unplaced struct {
	fresh fresh
	turn  fresh // those that get their places now
	last  int64 // the last row of turn; 0: there are none
	due   int64 // how many places they get
	given int64 // how many they have
	// unsure: the file may have rows that are not here.
	unsure bool
}

func (u *unplaced) value(p whom) *entry {
	if e := u.fresh.byValue[p]; e != nil {
		return e
	}
	return u.turn.byValue[p]
}

func (u *unplaced) name(pseudonym string) *entry {
	if e := u.fresh.byName[pseudonym]; e != nil {
		return e
	}
	return u.turn.byName[pseudonym]
}

// place gives all rows their places. It goes by what the file has: after a crash, or a
// commit of which nobody knows whether it was one, that may be more than is in memory.
func (v *file) place() error {
	if err := v.placeRows(); err != nil {
		return fmt.Errorf("index values: %w", err)
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	v.unplaced = unplaced{fresh: newFresh()}
	return nil
}

func (v *file) placeRows() error {
	var placed, last int64
	if err := v.write.QueryRow(`SELECT placed, (`+lastRow+`) FROM vault`).Scan(&placed, &last); err != nil {
		return err
	}
	if placed == last {
		return nil
	}
	tx, err := v.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if _, err := tx.Exec(`INSERT OR IGNORE INTO places (key, id) `+placesAfter+` ORDER BY 1, 2`, placed); err != nil {
		return err
	}
	if _, err := tx.Exec(`UPDATE vault SET placed = ?`, last); err != nil {
		return err
	}
	return tx.Commit()
}

// placeSome gives the next stretch of places, if enough rows wait for them. What goes
// wrong here is tried again by place, before the next batch, and told there.
func (v *file) placeSome() {
	if v.unsure || v.last == 0 && len(v.fresh.byName) < maxFresh {
		return
	}
	var err error
	if v.last == 0 {
		err = v.takeTurn()
	}
	if err == nil {
		err = v.placeNext()
	}
	if err != nil {
		v.mu.Lock()
		v.unsure = true
		v.mu.Unlock()
	}
}

// takeTurn sorts the places of the rows that wait.
func (v *file) takeTurn() error {
	var placed, last int64
	if err := v.write.QueryRow(`SELECT placed, (`+lastRow+`) FROM vault`).Scan(&placed, &last); err != nil {
		return err
	}
	if _, err := v.write.Exec(`DELETE FROM temp.turn`); err != nil {
		return err
	}
	sorted, err := v.write.Exec(`INSERT INTO temp.turn (key, id) SELECT * FROM (`+placesAfter+`) ORDER BY 1, 2`, placed)
	if err != nil {
		return err
	}
	due, err := sorted.RowsAffected()
	if err != nil {
		return err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	v.unplaced = unplaced{fresh: newFresh(), turn: v.fresh, last: last, due: due}
	return nil
}

func (v *file) placeNext() error {
	_, err := v.write.Exec(`INSERT INTO places (key, id) SELECT key, id FROM temp.turn WHERE nr > ?1 AND nr <= ?1 + ?2`, v.given, stretch)
	if err != nil {
		return err
	}
	done := v.given+stretch >= v.due
	if done {
		if _, err := v.write.Exec(`UPDATE vault SET placed = ?`, v.last); err != nil {
			return err
		}
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	v.given += stretch
	if done {
		v.turn, v.last = fresh{}, 0
	}
	return nil
}
