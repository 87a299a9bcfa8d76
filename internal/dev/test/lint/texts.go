package lint

import (
	"cmp"
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// textsFile has the texts that people read, as NAME = TEXT; package texts describes it.
const textsFile = "internal/text/texts/en.txt"

// speaks are the functions that say a text by its name, and their values by name and value
// in turn.
var speaks = map[string]bool{"say": true, "Say": true, "v.Wrong": true, "v.WrongField": true, "v.WrongAmount": true, "fault.New": true}

var (
	inTemplate = regexp.MustCompile(`\bt "([^"]+)"`)
	quoted     = regexp.MustCompile(`"([\w./-]+)"`)
	word       = regexp.MustCompile(`[\pL\pN_-]+`)
	nameOfText = regexp.MustCompile(`^[a-z][\w./-]*$`)
	valueIn    = regexp.MustCompile(`\{([^}:|#]+)`)
)

// checkTexts: whoever names a text finds it, and gives it every value that it speaks of; and
// no text is there that nobody says. A name that is put together from pieces, such as
// "state." + code or page + ".title", says all texts that begin or end like that, and whose
// other words stand somewhere in the code.
func checkTexts(t *Tree) (out []Finding) {
	texts, places := map[string]string{}, map[string]int{}
	for _, f := range t.Files {
		if f.Name != textsFile {
			continue
		}
		for i, line := range strings.Split(string(f.Text), "\n") {
			if name, text, ok := strings.Cut(line, " = "); ok && line[0] != '#' {
				texts[name], places[name] = text, i+1
			}
		}
	}
	if len(texts) == 0 {
		return nil
	}
	said, words := map[string]bool{}, map[string]bool{}
	hear := func(literal string) {
		said[literal] = true
		for _, w := range word.FindAllString(literal, -1) {
			words[w] = true
		}
	}
	hear("goods manual postage fee discount sample") // the reasons in the demo's data, which no source file names
	for _, f := range t.Files {
		switch {
		case f.Go != nil && !f.Test() && !strings.HasPrefix(f.Name, "internal/dev/test/"):
			ast.Inspect(f.Go, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.BasicLit:
					if text, err := strconv.Unquote(n.Value); err == nil && n.Kind == token.STRING {
						hear(text)
					}
				case *ast.CallExpr:
					out = append(out, t.spoken(n, texts)...)
				}
				return true
			})
		case path.Ext(f.Name) == ".html" && !inTestdata(f.Name):
			for _, m := range quoted.FindAllStringSubmatch(string(f.Text), -1) {
				hear(m[1])
			}
			for i, line := range strings.Split(string(f.Text), "\n") {
				for _, m := range inTemplate.FindAllStringSubmatch(line, -1) {
					if _, ok := texts[m[1]]; !ok && !strings.HasSuffix(m[1], ".") {
						out = append(out, Finding{f.Name, i + 1, "there is no text " + m[1] + " in " + textsFile})
					}
				}
			}
		}
	}
	for name, line := range places {
		if !heard(strings.TrimSuffix(name, ".one"), said, words) {
			out = append(out, Finding{textsFile, line, "nobody says " + name})
		}
	}
	return out
}

// heard tells whether a text is said: by its name, or as one of a family.
func heard(name string, said, words map[string]bool) bool {
	known := func(rest string) bool {
		return !slices.ContainsFunc(word.FindAllString(rest, -1), func(w string) bool { return !words[w] })
	}
	for i, r := range name {
		if (r == '.' || r == '_') && (said[name[:i+1]] && known(name[i+1:]) || said[name[i:]] && known(name[:i])) {
			return true
		}
	}
	return said[name]
}

// spoken checks a call that names a text: whether it is there, and has its values.
func (t *Tree) spoken(call *ast.CallExpr, texts map[string]string) []Finding {
	var function string
	switch f := call.Fun.(type) {
	case *ast.Ident:
		function = f.Name
	case *ast.SelectorExpr:
		function = f.Sel.Name
		if of, ok := f.X.(*ast.Ident); ok && speaks[of.Name+"."+function] {
			function = of.Name + "." + function
		}
	}
	args := call.Args
	if len(args)%2 == 0 && len(args) > 0 { // say(language, name, …)
		args = args[1:]
	}
	if !speaks[function] || len(args) == 0 {
		return nil
	}
	name := keyPattern(args[0])
	if !nameOfText.MatchString(strings.ReplaceAll(name, "*", "x")) {
		return nil
	}
	if function == "fault.New" {
		name = "fault." + name
	}
	if strings.Contains(name, "*") && anyMatches(name, texts) {
		return nil
	}
	text, ok := texts[name]
	if !ok {
		return []Finding{t.at(call.Pos(), "there is no text %s in %s", name, textsFile)}
	}
	if call.Ellipsis.IsValid() {
		return nil
	}
	var given []string
	for i := 1; i+1 < len(args); i += 2 {
		given = append(given, literal(args[i]))
	}
	var out []Finding
	for _, m := range valueIn.FindAllStringSubmatch(text, -1) {
		if !slices.Contains(given, m[1]) && !slices.Contains(given, "") {
			out = append(out, t.at(call.Pos(), "%s speaks of {%s}, which it is not given", name, m[1]))
		}
	}
	return out
}

// keyPattern is a key with a * for each piece that is known only at run time.
func keyPattern(e ast.Expr) string {
	if sum, ok := e.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		return keyPattern(sum.X) + keyPattern(sum.Y)
	}
	return cmp.Or(literal(e), "*")
}

func anyMatches(pattern string, texts map[string]string) bool {
	for key := range texts {
		if ok, _ := path.Match(pattern, key); ok {
			return true
		}
	}
	return false
}

// literal is the text of a string that stands in the code; "" for anything else.
func literal(e ast.Expr) string {
	if lit, ok := e.(*ast.BasicLit); ok && lit.Kind == token.STRING {
		if text, err := strconv.Unquote(lit.Value); err == nil {
			return text
		}
	}
	return ""
}
