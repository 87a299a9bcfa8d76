package manual

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A search needs no login and scans the manual once for each term, so both are limited.
const (
	maxQuery = 100 // characters
	maxTerms = 16
)

// fold lowers the case, and reads a hyphen as a space, so that "top up" finds "Top-up".
// It changes only ASCII, so an offset is valid in the original too.
func fold(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '-':
			return ' '
		case r < utf8.RuneSelf:
			return unicode.ToLower(r)
		}
		return r
	}, s)
}

func isHan(r rune) bool { return unicode.Is(unicode.Han, r) }

// isWordByte reports whether a byte of folded text is part of an English word or a number.
func isWordByte(b byte) bool {
	letter, digit := b >= 'a' && b <= 'z', b >= '0' && b <= '9'
	return letter || digit
}

// startsAt reports whether the term stands at an offset of the folded text, and not inside an English word.
// Chinese has no spaces between words, so it can start anywhere.
func startsAt(text, term string, at int) bool {
	if term == "" || !strings.HasPrefix(text[at:], term) {
		return false
	}
	return at == 0 || !isWordByte(text[at-1]) || !isWordByte(text[at])
}

// index returns the first offset, from a given one on, at which the term starts, or -1.
func index(text, term string, from int) int {
	for from < len(text) {
		i := strings.Index(text[from:], term)
		if i < 0 {
			break
		}
		if startsAt(text, term, from+i) {
			return from + i
		}
		from += i + 1
	}
	return -1
}

// has reports whether the text has the term or a synonym.
func has(text, term string) bool {
	return hasWord(text, term) || slices.ContainsFunc(wordsFor[term], func(other string) bool { return hasWord(text, other) })
}

func hasWord(text, term string) bool { return index(text, term, 0) >= 0 }

// query holds a search's terms. A section must have every required one, and half of the optional ones.
type query struct {
	phrase             string
	required, optional []string
}

// Filler words and question words say nothing about the subject, but would match most sections.
var (
	fillerWords = strings.Fields(`a an the i me my we our you your it its this that is are was were be been do does did
		has have can could should how what when where why which to of in on at by for from with and or not no please
		didn't doesn't don't isn't wasn't hasn't can't cannot won't need want see there`)
	questionWords = strings.NewReplacer("怎么办", " ", "怎么", " ", "怎样", " ", "如何", " ", "为什么", " ")
)

// parseQuery requires each word. Chinese has no spaces between words, so it is split into overlapping
// pairs of characters. These are optional, because every other pair spans two words.
func parseQuery(typed string) query {
	q := query{phrase: strings.Join(strings.Fields(fold(typed)), " ")}
	subject := cmp.Or(strings.TrimSpace(questionWords.Replace(q.phrase)), q.phrase)
	var fillers []string
	separatesWords := func(r rune) bool { return isHan(r) || unicode.IsSpace(r) }
	for field := range strings.FieldsFuncSeq(subject, separatesWords) {
		word := strings.TrimFunc(field, unicode.IsPunct)
		if slices.Contains(fillerWords, word) {
			fillers = append(fillers, word)
		} else if word != "" {
			q.required = append(q.required, stem(word))
		}
	}
	for field := range strings.FieldsFuncSeq(subject, func(r rune) bool { return !isHan(r) }) {
		run := []rune(field)
		if len(run) <= 2 {
			q.required = append(q.required, field)
			continue
		}
		for i := range len(run) - 1 {
			q.optional = append(q.optional, string(run[i:i+2]))
		}
	}
	if len(q.required)+len(q.optional) == 0 { // as in the name of the page To do
		q.required = fillers
	}
	q.required = q.required[:min(len(q.required), maxTerms)]
	q.optional = q.optional[:min(len(q.optional), maxTerms-len(q.required))]
	return q
}

// shortestStem is the length below which a stem starts too many other words, as "add" does "additional".
const shortestStem = 4

// stem drops an English ending, so that "refunds" and "refunded" find each other.
func stem(word string) string {
	for _, ending := range []string{"ing", "ed", "s"} {
		if rest, ok := strings.CutSuffix(word, ending); ok && len(rest) >= shortestStem {
			return rest
		}
	}
	return word
}

// countIn counts the terms that any of the texts has.
func countIn(terms []string, texts ...string) (n int) {
	for _, term := range terms {
		if slices.ContainsFunc(texts, func(text string) bool { return has(text, term) }) {
			n++
		}
	}
	return n
}

// isIn reports whether the texts together have the terms that the query needs.
func (q query) isIn(texts ...string) bool {
	return countIn(q.required, texts...) == len(q.required) && 2*countIn(q.optional, texts...) >= len(q.optional)
}

// rank says where a section has the terms. It orders the results before their scores do.
type rank int

const (
	nowhere rank = iota
	inText
	// mostlyInHeading lacks a word, for which the manual may have another. Such a heading is
	// a better answer than a long section that happens to have every word.
	mostlyInHeading
	inHeading
)

func (q query) rank(p *page, s *section) rank {
	words := len(q.required)
	namesPage := slices.Contains(q.required, stem(fold(p.Title)))
	lacksOne := words >= 3 && countIn(q.required, s.foldedHeading) == words-1
	namesHeading := slices.Contains(q.required, stem(s.foldedHeading))
	isAside := words > 1 && isCode(s.heading.Title) && !hasWord(s.foldedHeading, q.phrase) // whoever means it types it
	switch {
	case q.isIn(s.foldedHeading) && !isAside:
		return inHeading
	case lacksOne && !isAside, namesPage && s.trail == "":
		return mostlyInHeading
	case !q.isIn(s.foldedHeading, s.foldedTrail, s.foldedText):
		return nowhere
	case namesPage, namesHeading && !p.isForLookUp():
		return mostlyInHeading
	}
	return inText
}

// isCode reports whether a heading is the name of an error or an event, such as OVER_LIMIT or PayoutPaid.
func isCode(heading string) bool {
	return !strings.Contains(heading, " ") && strings.LastIndexFunc(heading, unicode.IsUpper) > 0
}

// weight values a term by where it stands. Repeats count little, or the longest section would win.
func (s *section) weight(term string) (weight int) {
	const mostRepeats = 3
	for at := index(s.foldedText, term, 0); at >= 0 && weight < mostRepeats; at = index(s.foldedText, term, at+len(term)) {
		weight++
	}
	if weight == 0 && has(s.foldedText, term) { // a synonym
		weight = 1
	}
	if has(s.foldedHeading, term) {
		weight += 8
	}
	if has(s.foldedTrail, term) {
		weight += 2
	}
	return weight
}

// score is 0 for a section that has none of the terms.
func (q query) score(s *section) (score int) {
	for _, term := range slices.Concat(q.required, q.optional) {
		score += s.weight(term)
	}
	if score == 0 {
		return 0
	}
	if s.foldedHeading == q.phrase || slices.Contains(wordsFor[q.phrase], s.foldedHeading) {
		score *= 2
	}
	phrase := s.weight(q.phrase)
	if phrase > 0 {
		score = 3 * (score + phrase)
	}
	return score
}
