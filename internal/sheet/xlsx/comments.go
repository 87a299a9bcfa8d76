package xlsx

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

type place struct{ line, col int }

type comment struct {
	place
	text string
}

// comments returns a sheet's notes and threaded comments, in the order of their cells.
func (b *Book) comments(s Sheet) (all []comment, _ error) {
	relations, err := b.relations(s.part)
	if err != nil {
		return nil, err
	}
	notes, threads, seen := map[place]string{}, map[place][]string{}, map[string]bool{}
	for _, r := range relations {
		isComments := strings.HasSuffix(r.Type, "/comments") || strings.HasSuffix(r.Type, "/threadedComment")
		if !isComments || seen[r.Target] {
			continue
		}
		seen[r.Target] = true
		var part struct {
			Notes []struct {
				Ref  string   `xml:"ref,attr"`
				Text string   `xml:"text>t"`
				Runs []string `xml:"text>r>t"`
			} `xml:"commentList>comment"`
			Threads []struct {
				Ref  string `xml:"ref,attr"`
				Text string `xml:"text"`
			} `xml:"threadedComment"`
		}
		if _, err := b.decode(r.Target, &part); err != nil {
			return nil, err
		}
		for _, n := range part.Notes {
			notes[placeOf(n.Ref)] = n.Text + strings.Join(n.Runs, "")
		}
		for _, t := range part.Threads {
			threads[placeOf(t.Ref)] = append(threads[placeOf(t.Ref)], t.Text)
		}
	}
	for at, replies := range threads { // its note is only a copy for old programs, with a long preface
		notes[at] = strings.Join(replies, "\n")
	}
	byCell := func(a, b place) int { return cmp.Or(a.line-b.line, a.col-b.col) }
	for _, at := range slices.SortedFunc(maps.Keys(notes), byCell) {
		text := strings.TrimSpace(unescaped(notes[at]))
		if text != "" && at.line > 0 && at.col > 0 && at.col <= cell.MaxCells {
			all = append(all, comment{at, text})
		}
	}
	return all, nil
}

// addComments gives the row of a line its comments, and the empty cells that they need.
func (r *Rows) addComments(line int) {
	for ; len(r.comments) > 0 && r.comments[0].line == line; r.comments = r.comments[1:] {
		c := r.comments[0]
		r.pad(line, c.col)
		r.row[c.col-1].Comment = c.text
	}
}
