package cli

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

// Every line that a verb says to type next names a verb that there is, with flags that
// it has.
func TestHintsCanBeTyped(t *testing.T) {
	files, err := filepath.Glob("*.go")
	below, belowErr := filepath.Glob("*/*.go")
	if err := errors.Join(err, belowErr); err != nil {
		t.Fatal(err)
	}
	seen := 0
	for _, name := range append(files, below...) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			var words []string
			switch n := n.(type) {
			case *ast.CallExpr:
				if hints(n, name) {
					words = withSelectedMerchant(typed(n.Args))
				}
			case *ast.KeyValueExpr:
				if key, ok := n.Key.(*ast.Ident); ok && key.Name == "Try" {
					words = tried(n.Value)
				}
			}
			if len(words) > 0 {
				seen++
				if why := untypable(words); why != "" {
					t.Errorf("%s: amends %s: %s", name, strings.Join(words, " "), why)
				}
			}
			return true
		})
	}
	if seen < 25 {
		t.Errorf("only %d hints were found", seen)
	}
}

// hints tells whether a call makes a line to be typed.
func hints(call *ast.CallExpr, file string) bool {
	switch f := call.Fun.(type) {
	case *ast.SelectorExpr:
		return f.Sel.Name == "Hint"
	case *ast.Ident:
		return f.Name == "add" && filepath.Base(file) == "next.go"
	}
	return false
}

// typed are the words of a hint, with X for what only the running program knows; none
// if it does not begin with a verb of its own.
func typed(args []ast.Expr) (words []string) {
	for _, a := range args {
		text := "X"
		if lit, ok := a.(*ast.BasicLit); ok {
			text, _ = strconv.Unquote(lit.Value) // the compiler has read it
		}
		words = append(words, strings.Fields(text)...)
	}
	if len(words) == 0 || words[0] == "X" {
		return nil
	}
	return words
}

// withSelectedMerchant is what Hint makes of words when a merchant is selected.
func withSelectedMerchant(words []string) []string {
	if words == nil {
		return nil
	}
	return strings.Fields((&call.Call{Merchant: "toys"}).Hint(words...))[1:]
}

// tried are the words of the first command line in an advice; none if it begins with
// something else.
func tried(e ast.Expr) []string {
	words := typed([]ast.Expr{e})
	if len(words) < 2 || words[0] != "amends" {
		return nil
	}
	line, _, _ := strings.Cut(strings.Join(words[1:], " "), ",")
	line, _, _ = strings.Cut(line, ";")
	return strings.Fields(strings.TrimSuffix(line, ":"))
}

// untypable is what is wrong with a command line; "" for nothing.
func untypable(words []string) string {
	cmd, _, err := (&app{Call: &call.Call{Printer: print.Printer{Env: func(string) string { return "" }}}}).root().Find(words)
	if err != nil {
		return err.Error()
	}
	if !cmd.Runnable() {
		return "it is no verb by itself"
	}
	if slices.Contains(words, "--merchant") && call.ScopeOf(verbPath(cmd)) == call.AcrossShops {
		return "it refuses --merchant"
	}
	for _, w := range words {
		if flag, ok := strings.CutPrefix(w, "--"); ok && cmd.Flag(strings.SplitN(flag, "=", 2)[0]) == nil {
			return "it has no flag --" + flag
		}
	}
	return ""
}

func TestHintsDoNotDecideForASelectedMerchant(t *testing.T) {
	selected := &call.Call{Merchant: "toys"}
	for line, want := range map[string]string{
		"agent ls": "amends agent ls --merchant toys", "recover --resume": "amends recover --resume", "rails add": "amends rails add",
	} {
		if got := selected.Hint(line); got != want {
			t.Errorf("the hint is %q, want %q", got, want)
		}
	}
}
