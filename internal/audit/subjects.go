package audit

import (
	"bytes"
	"fmt"
	"hash/maphash"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Subjects compares the pseudonyms in events with those of a vault. It finds them
// in the stored text, whatever the event: a pseudonym is a prefix and 16 characters
// of Crockford's base 32, as a whole JSON string.
type Subjects struct {
	seed     maphash.Seed
	prefixes [][]byte // with the quote before them
	known    map[uint64]uint64
	hidden   map[string]bool
	found    Findings
}

// pseudonymChars are behind the prefix.
const pseudonymChars = 16

// erasedValue is what stands for the commitment of what was erased.
const erasedValue = 0

// NewSubjects knows nobody; prefixes tell pseudonyms from other text.
func NewSubjects(prefixes ...string) *Subjects {
	s := &Subjects{
		seed: maphash.MakeSeed(), known: map[uint64]uint64{}, hidden: map[string]bool{},
	}
	for _, p := range prefixes {
		s.prefixes = append(s.prefixes, []byte(`"`+p))
	}
	return s
}

// Know takes a pseudonym that a vault has issued, with its commitment, or "" if it
// was erased. It costs some 40 bytes.
func (s *Subjects) Know(pseudonym, commitment string) {
	value := uint64(erasedValue)
	if commitment != "" {
		value = s.commitment([]byte(commitment))
	}
	s.known[maphash.String(s.seed, pseudonym)] = value
}

// KnowHidden takes a pseudonym that a merchant has erased, and whose value stays for another merchant.
func (s *Subjects) KnowHidden(pseudonym string) { s.hidden[pseudonym] = true }

func (s *Subjects) commitment(b []byte) uint64 { return max(1, maphash.Bytes(s.seed, b)) }

// Consume takes the next events; it is a Consumer.
func (s *Subjects) Consume(events []eventstore.Recorded) error {
	for i := range events {
		for _, p := range s.prefixes {
			s.scan(&events[i], p)
		}
		if events[i].Type == typeErased {
			s.erased(&events[i])
		}
	}
	return nil
}

func (s *Subjects) scan(e *eventstore.Recorded, prefix []byte) {
	for rest := e.Data; ; {
		at := bytes.Index(rest, prefix)
		if at < 0 {
			return
		}
		rest = rest[at+1:]
		n := len(prefix) - 1 + pseudonymChars
		if len(rest) <= n || rest[n] != '"' || !isCrockford(rest[len(prefix)-1:n]) {
			continue
		}
		s.subject(e, rest[:n], rest[n:])
		rest = rest[n:]
	}
}

var commitmentMember = []byte(`","commitment":"`)

// subject takes a pseudonym and the text behind it.
func (s *Subjects) subject(e *eventstore.Recorded, pseudonym, behind []byte) {
	known, ok := s.known[maphash.Bytes(s.seed, pseudonym)]
	if !ok {
		s.fail(e, "pseudonym %s was never issued by this vault", pseudonym)
		return
	}
	text, ok := bytes.CutPrefix(behind, commitmentMember)
	if !ok || known == erasedValue {
		return
	}
	if end := bytes.IndexByte(text, '"'); end >= 0 && s.commitment(text[:end]) != known {
		s.fail(e, "the commitment of %s does not match the value and salt in the vault", pseudonym)
	}
}

var typeErased = domain.TypeName(domain.PersonalDataErased{})

func (s *Subjects) erased(e *eventstore.Recorded) {
	body, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return // Check reports it
	}
	pseudonym := body.(domain.PersonalDataErased).Pseudonym
	if known, ok := s.known[maphash.String(s.seed, pseudonym)]; ok && known != erasedValue && !s.hidden[pseudonym] {
		s.fail(e, "%s is recorded as erased, and the vault still has its value", pseudonym)
	}
}

func (s *Subjects) fail(e *eventstore.Recorded, format string, args ...any) {
	s.found.add(Violation{Invariant: Vault, Position: e.Position, Stream: e.Stream, Revision: e.Revision, What: fmt.Sprintf(format, args...)})
}

// Findings are what was found so far.
func (s *Subjects) Findings() Findings { return s.found }

func isCrockford(b []byte) bool {
	for _, c := range b {
		if (c < '0' || c > '9') && (c < 'A' || c > 'Z') {
			return false
		}
	}
	return true
}
