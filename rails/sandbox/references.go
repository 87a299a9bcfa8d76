package sandbox

import (
	"crypto/sha256"
	"fmt"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// references tell the number that a reference has in the book, for ever. References are as good as
// random, so an index of the database's own would have another page for nearly each of them. This
// one is written in sorted runs instead, as the ledger's keys are. It follows from the book, which
// has the last word: what a crash took of it, or all if it is not this book's, is read again from
// there.
type references struct {
	*keyindex.Index
	room []keyindex.Entry
}

// openReferences opens the index of a book that ends at last, and brings it up to there.
func openReferences(o keyindex.Options, book *lite.Conn, last int64) (_ *references, err error) {
	x := &references{}
	if x.Index, err = keyindex.Open(o); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			_ = x.Close() // the next start goes on from what it has
		}
	}()
	rows, err := book.Prepare("SELECT no, reference FROM payments WHERE no >= ? ORDER BY no")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	through := int64(x.Position())
	fits := through == 0
	if !fits && through <= last {
		if fits, err = x.fits(rows, through); err != nil {
			return nil, err
		}
	}
	if !fits { // somebody has put another book in the place of the index's own, such as an older copy
		if err := x.Reset(); err != nil {
			return nil, err
		}
		through = 0
	}
	if through == last {
		return x, nil
	}
	return x, x.read(rows, through+1)
}

// fits tells whether the last payment that the index covers is the one that the book has there.
func (x *references) fits(rows *lite.Stmt, through int64) (bool, error) {
	defer rows.Reset()
	if err := rows.Bind(through); err != nil {
		return false, err
	}
	if more, err := rows.Next(); !more || err != nil || rows.Int(0) != through {
		return false, err
	}
	no, err := x.number(string(rows.Bytes(1)))
	return no == through, err
}

// atOnce is how many rows are read before the index is told of them.
const atOnce = 4_096

// read puts the payments of the book into the index that it lacks.
func (x *references) read(rows *lite.Stmt, from int64) error {
	defer rows.Reset()
	if err := rows.Bind(from); err != nil {
		return err
	}
	for {
		more, err := rows.Next()
		if err != nil {
			return err
		}
		if more {
			x.room = append(x.room, keyindex.Entry{ID: idOf(string(rows.Bytes(1))), Revision: rows.Int(0)})
		}
		if len(x.room) > 0 && (!more || len(x.room) == atOnce) {
			if err := x.Add(x.room, eventstore.Position(x.room[len(x.room)-1].Revision)); err != nil {
				return err
			}
			x.room = x.room[:0]
		}
		if !more {
			return nil
		}
	}
}

// put adds payments that are durable in the book. It is the writer's.
func (x *references) put(booked []*order, last int64) error {
	x.room = x.room[:0]
	for _, o := range booked {
		x.room = append(x.room, keyindex.Entry{ID: idOf(o.payment.Reference), Revision: o.no})
	}
	return x.End(x.Begin(), x.room, eventstore.Position(last))
}

// number is where the book has a reference, if it has it; 0: it does not.
func (x *references) number(reference string) (int64, error) {
	no, _, err := x.Get(idOf(reference))
	if err != nil {
		return 0, fmt.Errorf("find the payment's number: %w", err)
	}
	return no, nil
}

// idOf stays as it is: indexes on disk have it.
func idOf(reference string) (id uuid.UUID) {
	sum := sha256.Sum256([]byte(reference))
	copy(id[:], sum[:])
	return id
}
