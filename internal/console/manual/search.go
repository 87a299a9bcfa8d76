package manual

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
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
	rank    rank
	score   int
}

// find returns the matching sections, best first.
func (b *book) find(home *page, q query) []match {
	var matches []match
	for _, g := range b.groupsFor(home) {
		for _, p := range g.Pages {
			for i := range p.sections {
				s := &p.sections[i]
				rank := q.rank(p, s)
				if rank == nowhere {
					continue
				}
				if p.Lang() != home.Lang() {
					rank = inText // the reader's language counts for more than a heading
				}
				if score := q.score(s); score > 0 {
					matches = append(matches, match{p, s, rank, score * p.relevance(home, g)})
				}
			}
		}
	}
	slices.SortStableFunc(matches, func(a, b match) int {
		return cmp.Or(cmp.Compare(b.rank, a.rank), cmp.Compare(b.score, a.score))
	})
	return matches
}

func (p *page) isForLookUp() bool {
	folder, _, _ := strings.Cut(p.Name, "/")
	return folder == "reference" || folder == "internals" || p.Name == changelogPage
}

// relevance prefers the reader's language, daily work to other guides, and guides to the pages for look-up.
func (p *page) relevance(home *page, g group) int {
	switch {
	case p.Lang() != home.Lang():
		return 1
	case p.isForLookUp():
		return 2
	case g.Title == dailyGroup:
		return 6
	}
	return 4
}

// quote returns the text around the phrase, or else around a term, with the terms marked.
func (q query) quote(s *section) []span {
	terms := slices.Concat([]string{q.phrase}, q.required, q.optional)
	for _, term := range terms {
		at := index(s.foldedText, term, 0)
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
			if startsAt(folded, term, i) {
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
