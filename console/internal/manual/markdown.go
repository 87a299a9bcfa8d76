package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"
)

// readPage renders a Markdown file. Raw HTML is left out.
func readPage(files fs.FS, name string) (page, error) {
	p := page{Name: name}
	source, err := fs.ReadFile(files, name)
	if err != nil {
		return p, err
	}
	// The content policy forbids the style attributes that align cells by default.
	tables := extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	markdown := goldmark.New(goldmark.WithExtensions(tables, extension.TaskList))
	document := markdown.Parser().Parse(text.NewReader(source))
	taken := anchors{}
	for _, heading := range descendants[*ast.Heading](document) {
		title := plainText(heading, source)
		id := taken.add(title)
		heading.SetAttributeString("id", []byte(id))
		switch heading.Level {
		case 1:
			p.Title = title
		case 2:
			p.Outline = append(p.Outline, link{title, "#" + id})
		}
	}
	for _, l := range descendants[*ast.Link](document) {
		p.resolve(l, source)
	}
	var body strings.Builder
	err = markdown.Renderer().Render(&body, source, document)
	p.Body = template.HTML(body.String()) //nolint:gosec // goldmark escapes it
	return p, err
}

// resolve adapts a link that only works in the source tree. The list of pages stands in for the
// README, and any other file outside docs/ is named instead of linked.
func (p page) resolve(l *ast.Link, source []byte) {
	to, err := url.Parse(string(l.Destination))
	if err != nil || to.IsAbs() {
		return
	}
	file, outside := strings.CutPrefix(path.Join(path.Dir(p.Name), to.Path), "../")
	switch {
	case !outside:
		l.Destination = []byte(strings.TrimSuffix(string(l.Destination), "/"))
	case file == "README.md":
		l.Destination = []byte(Root)
	case file == "README.zh-CN.md":
		l.Destination = []byte(Root + chinese)
	default:
		if label := plainText(l, source); !strings.HasSuffix(file, label) {
			file = label + " (" + file + ")"
		}
		l.Parent().ReplaceChild(l.Parent(), l, ast.NewString([]byte(file)))
	}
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

func plainText(node ast.Node, source []byte) string {
	var b strings.Builder
	for _, part := range descendants[*ast.Text](node) {
		b.Write(part.Value(source))
		if part.SoftLineBreak() {
			b.WriteByte(' ')
		}
	}
	return b.String()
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
