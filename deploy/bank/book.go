package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

// book is a file with a line for each state that a payment took. It can be compared with
// the ledger's by any program that reads JSON Lines.
type book struct {
	currency string
	opening  int64 // cents that there were before the first payment

	mu    sync.Mutex
	file  *os.File
	end   int64              // of its last whole line
	now   map[string]payment // by reference
	order []string           // of references, as they came
	spent int64
}

func openBook(name, currency string, opening int64) (*book, error) {
	f, err := os.OpenFile(name, os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	b := &book{currency: currency, opening: opening, file: f, now: map[string]payment{}}
	if err := b.read(); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", name, err), f.Close())
	}
	return b, nil
}

// read takes in what the file has.
func (b *book) read() error {
	all, err := io.ReadAll(b.file)
	if err != nil {
		return err
	}
	n := 0
	for line := range bytes.Lines(all) {
		n++
		var p payment
		err := json.Unmarshal(line, &p)
		ends := bytes.HasSuffix(line, []byte("\n"))
		if err != nil && !ends { // it was being written at a crash: nobody has heard of it, and the order comes again
			return b.file.Truncate(b.end)
		}
		if err != nil {
			return fmt.Errorf("line %d: %w", n, err)
		}
		b.end += int64(len(line))
		b.keep(p)
		if !ends { // an editor took the end off
			b.end++
			_, err := b.file.WriteString("\n")
			return err
		}
	}
	return nil
}

func (b *book) Close() error { return b.file.Close() }

// write makes a payment durable: only then may anybody hear of it.
func (b *book) write(p payment) error {
	line, err := json.Marshal(p)
	if err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	line = append(line, '\n')
	_, err = b.file.Write(line)
	if err == nil {
		err = b.file.Sync()
	}
	if err != nil { // half a line would spoil the next one
		return errors.Join(err, b.file.Truncate(b.end))
	}
	b.end += int64(len(line))
	b.keep(p)
	return nil
}

func (b *book) keep(p payment) {
	was, known := b.now[p.Reference]
	if !known {
		b.order = append(b.order, p.Reference)
	}
	b.spent += p.takes() - was.takes()
	b.now[p.Reference] = p
}

// takes is what a payment takes out of the account.
func (p payment) takes() int64 {
	if p.State != "paid" && p.State != "pending" {
		return 0
	}
	n, _ := cents(p.Amount) // it was read before it was booked
	return n
}

func (b *book) find(reference string) (payment, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	p, ok := b.now[reference]
	return p, ok
}

func (b *book) next() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.order) + 1
}

func (b *book) available() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.opening - b.spent
}

func (b *book) pending() (all []payment) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, reference := range b.order {
		if p := b.now[reference]; p.State == "pending" {
			all = append(all, p)
		}
	}
	return all
}

// settledOn returns the lines of a day's statement. A returned payment has two, each on its own day,
// so that a return never changes an earlier statement.
func (b *book) settledOn(date string) (all []payment) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, reference := range b.order {
		for _, line := range b.now[reference].movements() {
			if line.SettledAt.Format(time.DateOnly) == date {
				all = append(all, line)
			}
		}
	}
	return all
}

func (p payment) movements() []payment {
	if p.ReturnedAt.IsZero() {
		return []payment{p}
	}
	out, back := p, p
	out.State, out.Code, out.Reason = "paid", "", ""
	back.SettledAt = p.ReturnedAt
	return []payment{out, back}
}

// cents reads an amount with two digits behind the point.
func cents(amount string) (int64, error) {
	whole, rest, _ := strings.Cut(amount, ".")
	if len(rest) != 2 || len(whole) > 12 || strings.ContainsAny(whole+rest, "+-") {
		return 0, errors.New("amounts must have two decimal places")
	}
	return strconv.ParseInt(whole+rest, 10, 64)
}

func text(cents int64) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }
