package manual

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// A search needs no login and scans the manual once for each term, so both are limited.
	maxQuery = 100 // characters
	maxTerms = 16

	maxResults = 30 // a reader refines the query sooner than read more

	// An excerpt is measured in bytes, which gives English and Chinese a similar width.
	excerptLength = 200
	excerptLead   = 45
)

// section is the text from one heading to the next: what a search finds.
type section struct {
	heading link
	trail   string // the headings above it, from the page's title
	text    string

	foldedHeading, foldedTrail, foldedText string
}

// fold lowers the case of ASCII letters only, so an offset is valid in the original too.
func fold(s string) string {
	return strings.Map(func(r rune) rune {
		if r < utf8.RuneSelf {
			return unicode.ToLower(r)
		}
		return r
	}, s)
}

func isHan(r rune) bool { return unicode.Is(unicode.Han, r) }

// query holds a search's terms. A section must have every required one, and half of the optional ones.
type query struct {
	phrase             string
	required, optional []string
}

// questionWords say nothing about the subject, but would match every heading that is a question.
var questionWords = strings.NewReplacer("怎么办", " ", "怎么", " ", "怎样", " ", "如何", " ", "为什么", " ")

// parseQuery requires each word. Chinese has no spaces between words, so it is split into overlapping
// pairs of characters. These are optional, because every other pair spans two words.
func parseQuery(typed string) query {
	q := query{phrase: fold(typed)}
	subject := cmp.Or(strings.TrimSpace(questionWords.Replace(q.phrase)), q.phrase)
	separatesWords := func(r rune) bool { return isHan(r) || unicode.IsSpace(r) }
	for field := range strings.FieldsFuncSeq(subject, separatesWords) {
		word := strings.TrimFunc(field, unicode.IsPunct)
		if word != "" {
			q.required = append(q.required, word)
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
	q.required = q.required[:min(len(q.required), maxTerms)]
	q.optional = q.optional[:min(len(q.optional), maxTerms-len(q.required))]
	return q
}

// weight values a term by where it stands. Repeats count little, or the longest section would win.
func (s *section) weight(term string) int {
	weight := min(strings.Count(s.foldedText, term), 3)
	if strings.Contains(s.foldedHeading, term) {
		weight += 8
	}
	if strings.Contains(s.foldedTrail, term) {
		weight += 2
	}
	return weight
}

// score is 0 for a section that does not match.
func (q query) score(s *section) (score int) {
	for _, word := range q.required {
		weight := s.weight(word)
		if weight == 0 {
			return 0
		}
		score += weight
	}
	found := 0
	for _, term := range q.optional {
		weight := s.weight(term)
		score += weight
		found += min(weight, 1)
	}
	if score == 0 || 2*found < len(q.optional) {
		return 0
	}
	if s.foldedHeading == q.phrase {
		score *= 2
	}
	phrase := s.weight(q.phrase)
	if phrase > 0 {
		score = 3 * (score + phrase)
	}
	return score
}

type results struct {
	Query string
	Total int
	Best  []result
}

type result struct {
	Heading     link
	Trail, Lang string
	Excerpt     []span
}

type span struct {
	Text   string
	Marked bool
}

// search returns the best sections for a reader of home, or nil if nothing was typed.
func (b *book) search(home *page, typed string) *results {
	characters := []rune(strings.TrimSpace(typed))
	if len(characters) == 0 {
		return nil
	}
	typed = string(characters[:min(len(characters), maxQuery)])
	q := parseQuery(typed)
	matches := b.find(home, q)
	if len(matches) == 0 { // the manual may have another word for one of them
		q = query{phrase: q.phrase, optional: slices.Concat(q.required, q.optional)}
		matches = b.find(home, q)
	}
	found := &results{Query: typed, Total: len(matches)}
	for _, m := range matches[:min(len(matches), maxResults)] {
		found.Best = append(found.Best, result{m.section.heading, m.section.trail, m.page.Lang(), q.quote(m.section)})
	}
	return found
}

type match struct {
	page    *page
	section *section
	score   int
}

// find returns the matching sections, best first.
func (b *book) find(home *page, q query) []match {
	var matches []match
	for _, g := range b.groupsFor(home) {
		for _, p := range g.Pages {
			for i := range p.sections {
				score := q.score(&p.sections[i])
				if score > 0 {
					matches = append(matches, match{p, &p.sections[i], score * p.relevance(home)})
				}
			}
		}
	}
	slices.SortStableFunc(matches, func(a, b match) int { return cmp.Compare(b.score, a.score) })
	return matches
}

// relevance prefers the reader's language, and guides to the pages for look-up.
func (p *page) relevance(home *page) int {
	folder, _, _ := strings.Cut(p.Name, "/")
	switch {
	case p.Lang() != home.Lang():
		return 1
	case folder == "reference", folder == "internals", p.Name == changelogPage:
		return 2
	}
	return 4
}

// quote returns the text around the phrase, or else around a term, with the terms marked.
func (q query) quote(s *section) []span {
	terms := slices.Concat([]string{q.phrase}, q.required, q.optional)
	for _, term := range terms {
		at := strings.Index(s.foldedText, term)
		if at >= 0 {
			return mark(excerpt(s.text, at), terms)
		}
	}
	return []span{{Text: excerpt(s.text, 0)}}
}

func excerpt(text string, at int) string {
	from := boundary(text, at-excerptLead)
	to := boundary(text, from+excerptLength)
	part := strings.TrimSpace(text[from:to])
	if from > 0 {
		part = "… " + part
	}
	if to < len(text) {
		part += " …"
	}
	return part
}

// boundary moves an offset back to a nearby space, or else to the start of a character.
func boundary(text string, at int) int {
	const longestWord = 20
	if at >= len(text) {
		return len(text)
	}
	if at <= longestWord {
		return 0
	}
	space := strings.LastIndexByte(text[at-longestWord:at], ' ')
	if space >= 0 {
		return at - longestWord + space
	}
	for at > 0 && !utf8.RuneStart(text[at]) {
		at--
	}
	return at
}

// mark splits a text into what the terms cover and the rest. Terms may overlap.
func mark(text string, terms []string) (spans []span) {
	folded := fold(text)
	start, coveredTo, marked := 0, 0, false
	for i := range text {
		for _, term := range terms {
			if strings.HasPrefix(folded[i:], term) {
				coveredTo = max(coveredTo, i+len(term))
			}
		}
		covered := i < coveredTo
		if covered != marked {
			spans = append(spans, span{text[start:i], marked})
			start, marked = i, covered
		}
	}
	return append(spans, span{text[start:], marked})
}
