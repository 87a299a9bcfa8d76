package export

import (
	"crypto/sha256"
	"io"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// table is what can be exported.
type table[R any] struct {
	name    string
	fields  Fields[R]
	prepare func(batch []R) error // optional: called before the cells of these rows are asked for
	lookUp  func(row *R)          // optional: likewise, for one row
	amount  string                // the column that is added up; "" for none
	status  string                // the column that subtotals are made by; "" for none
	paid    string                // the status of rows whose amount went out; "" where no amount is asked for
}

// source calls each for every row and tells the position that they hold.
type source[R any] func(each func(R) error) (eventstore.Position, error)

// write streams the rows to w.
func (t *table[R]) write(w io.Writer, from source[R], filter any, o Options) (Manifest, error) {
	if o.Format.Open == nil {
		o.Format = CSVFormat(false)
	}
	m := Manifest{Export: t.name, Format: o.Format.Name, Ledger: o.Ledger, Filter: filter, CreatedAt: o.Now}
	columns := t.fields.Columns()
	headers := make([]string, len(columns))
	for i, c := range columns {
		m.Columns = append(m.Columns, c.Name)
		headers[i] = c.Name
		if o.Headers != nil {
			headers[i] = o.Headers(c.Name)
		}
	}
	out := &meter{w: w, hash: sha256.New()}
	format := o.Format.Open(out)
	if c, ok := format.(io.Closer); ok {
		defer c.Close()
	}
	if err := format.Begin(t.name, columns, headers); err != nil {
		return m, err
	}
	work := worker[R]{table: t, format: format, o: o, parts: map[string]*totals{}}
	position, err := work.all(from)
	if err != nil {
		return m, err
	}
	if err := format.End(); err != nil {
		return m, err
	}
	all, parts := &work.sum, work.parts
	m.Rows, m.Sum, m.Position = all.rows, all.texts(), position
	m.Bytes, m.SHA256 = out.bytes, out.sum()
	for status, part := range parts {
		if m.Statuses == nil {
			m.Statuses = map[string]Subtotal{}
		}
		m.Statuses[status] = Subtotal{part.rows, part.texts()}
	}
	if t.paid != "" {
		m.Paid = all.share(parts[t.paid]).texts()
	}
	return m, nil
}

// A worker formats rows while the next ones are read: reading a row takes longer
// than writing it, and neither should wait for the other. handOver rows go at a
// time, enough to share the fixed cost of their look-ups, and inFlight such batches wait at most.
const (
	handOver = 512
	inFlight = 1
)

type worker[R any] struct {
	table  *table[R]
	format Writer
	o      Options
	sum    totals
	parts  map[string]*totals
}

// all hands every row of the source to the format.
func (k *worker[R]) all(from source[R]) (eventstore.Position, error) {
	batches, failed := make(chan []R, inFlight), make(chan error, 1)
	go func() {
		err := error(nil)
		for batch := range batches {
			if err == nil {
				err = k.write(batch)
			}
			if err != nil && len(failed) == 0 {
				failed <- err // the source is told at its next batch
			}
		}
		if err == nil {
			failed <- nil
		}
	}()
	batch := make([]R, 0, handOver)
	var stopped error
	position, err := from(func(r R) error {
		if batch = append(batch, r); len(batch) < handOver {
			return nil
		}
		select {
		case stopped = <-failed:
			return stopped
		case batches <- batch:
		}
		batch = make([]R, 0, handOver)
		return nil
	})
	if err == nil {
		batches <- batch
	}
	close(batches)
	if stopped == nil {
		stopped = <-failed
	}
	if stopped != nil { // the source's error only says that it was stopped
		return position, stopped
	}
	return position, err
}

// hang gives the times of a row the clock of its merchant.
func (t *table[R]) hang(cells []Cell, zone func(merchant string) *time.Location) {
	if zone == nil {
		return
	}
	merchant := t.fields.index("merchant")
	for i, c := range t.fields {
		if c.Kind == Time && !cells[i].None {
			cells[i].Zone = zone(cells[merchant].Text)
		}
	}
}

func (k *worker[R]) write(batch []R) error {
	if k.table.prepare != nil {
		if err := k.table.prepare(batch); err != nil {
			return err
		}
	}
	fields := k.table.fields
	amountAt, statusAt := fields.index(k.table.amount), fields.index(k.table.status)
	cells := make([]Cell, len(fields))
	for i := range batch {
		if k.table.lookUp != nil {
			k.table.lookUp(&batch[i])
		}
		fields.Fill(cells, &batch[i])
		k.table.hang(cells, k.o.Zone)
		amount := Cell{None: true}
		if amountAt >= 0 {
			amount = cells[amountAt]
		}
		k.sum.add(amount)
		if statusAt >= 0 {
			status := cells[statusAt].Text
			if k.parts[status] == nil {
				k.parts[status] = &totals{}
			}
			k.parts[status].add(amount)
		}
		if err := k.format.Row(cells); err != nil {
			return err
		}
		if k.o.Rows != nil {
			k.o.Rows.Add(1)
		}
	}
	return nil
}
