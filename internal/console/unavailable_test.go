package console

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// Without its wording, a code that says why the service is unavailable reads "Internal server error".
func TestEveryUnavailableCodeHasItsWording(t *testing.T) {
	t.Parallel()
	codes := map[string]string{}
	for _, dir := range []string{"../api", "../server"} {
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			return findUnavailableCodes(path, codes)
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, known := range []string{"CLOCK_JUMPED", "DISK_FULL", "OVERLOADED", "OPENING"} { // one for each way to declare a code
		if codes[known] == "" {
			t.Errorf("the search misses %s", known)
		}
	}
	for code, path := range codes {
		for _, lang := range []string{"en", "zh-Hans", "zh-Hant"} {
			for _, name := range []string{"problem." + code, "problem." + code + ".detail"} {
				if _, ok := texts.In(lang).Text(name); !ok {
					t.Errorf("%s returns %s, but %s has no message %s", path, code, lang, name)
				}
			}
		}
	}
}

var (
	unavailableStatus = regexp.MustCompile(`^(http\.Status(ServiceUnavailable|InsufficientStorage)|50[37])$`)
	codeLiteral       = regexp.MustCompile(`^"[A-Z][A-Z_]+"$`)
)

// findUnavailableCodes adds each code that stands beside the status 503 or 507 in a call or a literal.
func findUnavailableCodes(path string, codes map[string]string) error {
	source, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	ast.Inspect(file, func(n ast.Node) bool {
		var values []ast.Expr
		switch n := n.(type) {
		case *ast.CallExpr:
			values = n.Args
		case *ast.CompositeLit:
			values = n.Elts
		}
		code, unavailable := "", false
		for _, v := range values {
			if field, ok := v.(*ast.KeyValueExpr); ok {
				v = field.Value
			}
			text := string(source[v.Pos()-file.FileStart : v.End()-file.FileStart])
			unavailable = unavailable || unavailableStatus.MatchString(text)
			if codeLiteral.MatchString(text) {
				code = strings.Trim(text, `"`)
			}
		}
		if unavailable && code != "" {
			codes[code] = path
		}
		return true
	})
	return nil
}
