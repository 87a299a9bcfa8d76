package audit

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/tlog"
)

// Checkpoint says what the first Size events of a ledger were.
type Checkpoint struct {
	Origin string // the ledger's id
	Size   int64
	Root   tlog.Hash
	// Forks are the losses that were accepted, the oldest first. Every later
	// checkpoint carries them.
	Forks []Fork
	// Signed is the note that this was read from.
	Signed []byte
}

// Fork says that a backup was taken up although a checkpoint covered more.
type Fork struct {
	Kept     int64 // events that were kept
	KeptRoot tlog.Hash
	Lost     int64 // events that the checkpoint covered which was given up
	LostRoot tlog.Hash
	At       time.Time // in whole seconds, UTC
}

// MaxForks bounds the losses that a checkpoint tells of: a line each, and an
// operator each.
const MaxForks = 100

func (f Fork) String() string {
	return fmt.Sprintf("fork kept %d %s lost %d %s at %s", f.Kept, f.KeptRoot, f.Lost, f.LostRoot, f.At.UTC().Format(time.RFC3339))
}

// text is what is signed: three lines, and one for each fork.
func (c Checkpoint) text() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n%d\n%s\n", c.Origin, c.Size, c.Root)
	for _, f := range c.Forks {
		fmt.Fprintln(&b, f)
	}
	return b.String()
}

// SignCheckpoint returns c, as of this ledger, with its note.
func (k *Key) SignCheckpoint(c Checkpoint) (Checkpoint, error) {
	c.Origin = k.Public.Origin()
	signed, err := k.Sign(c.text())
	if err != nil {
		return c, fmt.Errorf("sign checkpoint of %d events: %w", c.Size, err)
	}
	c.Signed = signed
	return c, nil
}

// Checkpoint reads a note that this key has signed. Extension lines that it does
// not know are passed over, as the specification asks.
func (p Public) Checkpoint(signed []byte) (Checkpoint, error) {
	text, err := p.Open(signed)
	if err != nil {
		return Checkpoint{}, fmt.Errorf("read checkpoint: %w", err)
	}
	c, err := parseCheckpoint(text)
	if err == nil && c.Origin != p.Origin() {
		err = fmt.Errorf("unexpected origin %q", c.Origin)
	}
	if err != nil {
		return Checkpoint{}, fmt.Errorf("read checkpoint: %w", err)
	}
	c.Signed = signed
	return c, nil
}

func parseCheckpoint(text string) (c Checkpoint, err error) {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	if len(lines) < 3 {
		return c, fmt.Errorf("unexpected number of lines: %d", len(lines))
	}
	c.Origin = lines[0]
	if c.Size, err = parseSize(lines[1]); err != nil {
		return c, err
	}
	if c.Root, err = tlog.ParseHash(lines[2]); err != nil {
		return c, fmt.Errorf("root %q is not a valid hash", lines[2])
	}
	for _, line := range lines[3:] {
		if !strings.HasPrefix(line, "fork ") {
			continue
		}
		f, err := parseFork(line)
		if err != nil {
			return c, err
		}
		if c.Forks = append(c.Forks, f); len(c.Forks) > MaxForks {
			return c, fmt.Errorf("more than %d forks", MaxForks)
		}
	}
	return c, nil
}

// parseSize reads a number as the specification writes it: without leading zeros.
func parseSize(s string) (int64, error) {
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil || n < 0 || strconv.FormatInt(n, 10) != s {
		return 0, fmt.Errorf("size %q is not a number of events", s)
	}
	return n, nil
}

func parseFork(line string) (f Fork, err error) {
	words := strings.Fields(line)
	bad := fmt.Errorf("invalid extension line %q", line)
	if len(words) != 9 || words[1] != "kept" || words[4] != "lost" || words[7] != "at" {
		return f, bad
	}
	var errs [5]error
	f.Kept, errs[0] = parseSize(words[2])
	f.KeptRoot, errs[1] = tlog.ParseHash(words[3])
	f.Lost, errs[2] = parseSize(words[5])
	f.LostRoot, errs[3] = tlog.ParseHash(words[6])
	f.At, errs[4] = time.Parse(time.RFC3339, words[8])
	for _, err := range errs {
		if err != nil {
			return f, bad
		}
	}
	f.At = f.At.UTC()
	return f, nil
}
