package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	tableast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

func readPage(files fs.FS, name string) (*page, error) {
	source, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	return parsePage("docs/"+name, source)
}

// pageName returns the address below Root of a file in the repository, if the manual has that file.
func pageName(file string) (string, bool) {
	if file == changelogFile {
		return changelogPage, true
	}
	return strings.CutPrefix(file, "docs/")
}

// parsePage renders a Markdown file, named by its path in the repository. Raw HTML is left out.
func parsePage(file string, source []byte) (*page, error) {
	name, _ := pageName(file)
	p := &page{Name: name}
	// The content policy forbids the style attributes that align cells by default.
	tables := extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	renderer := html.New(html.WithExtensions(tables, extension.NewTaskListItemHTMLRenderer()))
	document := parser.New(parser.WithExtensions(extension.NewTableParser(), extension.NewTaskListItemParser())).Parse(source)
	p.readSections(document, source)
	for _, l := range descendants[*ast.Link](document) {
		resolve(l, file, source)
	}
	var body strings.Builder
	err := renderer.Render(&body, source, document)
	p.Body = template.HTML(body.String()) //nolint:gosec // goldmark escapes it
	return p, err
}

// readSections gives each heading its ID, and the page its title, outline and searchable text.
func (p *page) readSections(document ast.Node, source []byte) {
	taken := anchors{}
	var above []string
	for _, heading := range descendants[*ast.Heading](document) {
		title := plainText(heading, source)
		id := taken.add(title)
		heading.SetAttribute("id", text.NewMultiLineValueFromString(id, text.IdentityDecoder))
		switch heading.Level {
		case 1:
			p.Title = title
		case 2:
			p.Outline = append(p.Outline, link{title, "#" + id})
		}
		var blocks []string
		for n := heading.NextSibling(); n != nil && n.Kind() != ast.KindHeading; n = n.NextSibling() {
			blocks = append(blocks, plainText(n, source))
		}
		above = above[:min(len(above), heading.Level-1)]
		s := section{heading: link{title, p.Href() + "#" + id}, trail: strings.Join(above, " › "), text: strings.Join(blocks, " ")}
		s.foldedHeading, s.foldedTrail, s.foldedText = fold(title), fold(s.trail), fold(s.text)
		p.sections = append(p.sections, s)
		above = append(above, title)
	}
}

// resolve turns a link between files into one between pages. The list of pages stands in for the
// README, and any other file that the manual lacks is named instead of linked.
func resolve(l *ast.Link, from string, source []byte) {
	to, err := url.Parse(l.Destination.Value(source))
	if err != nil || to.IsAbs() || to.Path == "" {
		return
	}
	file := path.Join(path.Dir(from), to.Path)
	name, inManual := pageName(file)
	switch {
	case inManual:
		to.Path = Root + name
		l.Destination = literal(to.String())
	case file == "README.md":
		l.Destination = literal(Root)
	case file == "README.zh-CN.md":
		l.Destination = literal(Root + chinese)
	default:
		if label := plainText(l, source); !strings.HasSuffix(file, label) {
			file = label + " (" + file + ")"
		}
		l.Parent().ReplaceChild(l, ast.NewText(literal(file)))
	}
}

func literal(s string) text.SingleLineValue {
	return text.NewSingleLineValueFromString(s, text.IdentityDecoder)
}

func descendants[T ast.Node](parent ast.Node) (found []T) {
	for child := parent.FirstChild(); child != nil; child = child.NextSibling() {
		if node, ok := child.(T); ok {
			found = append(found, node)
		}
		found = append(found, descendants[T](child)...)
	}
	return found
}

// plainText returns a node's words and code, separated by single spaces.
func plainText(node ast.Node, source []byte) string {
	var b strings.Builder
	for _, part := range append(descendants[ast.Node](node), node) {
		if _, isBlock := part.(ast.BlockNode); isBlock {
			b.WriteByte(' ')
		}
		switch part := part.(type) {
		case *ast.Text:
			b.WriteString(part.Value.Value(source))
			if part.SoftLineBreak() {
				b.WriteByte(' ')
			}
		case *tableast.TableCell:
			b.WriteString("· ")
		case *ast.CodeSpan:
			b.WriteString(part.Value.Value(source))
		case *ast.CodeBlock:
			b.Write(part.Value.Bytes(source))
		}
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

// anchors are the IDs of a page's headings. They follow GitHub, because goldmark's own drop Chinese.
type anchors map[string]bool

func (taken anchors) add(title string) string {
	base := strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-', r == '_', unicode.In(r, unicode.Letter, unicode.Mark, unicode.Digit):
			return unicode.ToLower(r)
		}
		return -1
	}, title)
	id := base
	for n := 1; taken[id]; n++ {
		id = fmt.Sprintf("%s-%d", base, n)
	}
	taken[id] = true
	return id
}
