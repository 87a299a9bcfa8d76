package ledger

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// identifierFields are the JSON names of the string fields of commands that are stored as they are.
// Add a new field here, unless people write prose into it: then name it as redact.FreeText expects.
var identifierFields = strings.Fields(`
	account administrator agent agreement also bank_date break challenge claim commitment currency customer day dispute earlier entity_type entry expected
	external fields finding follow_up format fund_id head id kind link media_type merchant message_id mode name new_host number old_host order_no origin
	others outcome payee payout_no payouts permissions policy provider pseudonym rail rail_id reference requested_by session settings sha256 side sms_provider source
	state statement text_hash version webhook what zone
	account_upload action approver bank_reference by category interface items login orders repaid_by role supersedes unregistered_merchant upload vacated
	additional_to cause figures in_doubt new_account parts replaces rows uncounted because unproven upheld upheld_by

	agreement_version allowance_reason approval_rules eligible_entity_types eligible_modes ineligible_entity_types ineligible_modes label order_states
	order_states_denied owner_self_approval payee_not_on_order payee_source reason_labels reasons_allowed reasons_denied`)

// domainTypes reads the types of package domain and the names of its commands from the source,
// because it exports no list of them.
func domainTypes(t *testing.T) (types map[string]ast.Expr, commands []string) {
	files, _ := filepath.Glob("../domain/*.go")
	types = map[string]ast.Expr{}
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.TypeSpec:
				types[n.Name.Name] = n.Type
			case *ast.IndexExpr:
				if f, ok := n.X.(*ast.Ident); ok && f.Name == "command" {
					commands = append(commands, n.Index.(*ast.Ident).Name)
				}
			}
			return true
		})
	}
	return types, commands
}

func TestEveryStringIsClassified(t *testing.T) {
	types, commands := domainTypes(t)
	free := 0
	// reached is false behind a pointer or a map, and in a list of strings, where masked does not look.
	var walk func(e ast.Expr, owner, field string, reached bool)
	walk = func(e ast.Expr, owner, field string, reached bool) {
		switch e := e.(type) {
		case *ast.StarExpr:
			walk(e.X, owner, field, false)
		case *ast.MapType:
			walk(e.Value, owner, field, false)
		case *ast.ArrayType:
			element, _ := e.Elt.(*ast.Ident)
			walk(e.Elt, owner, field, reached && element != nil && element.Name != "string")
		case *ast.StructType:
			for _, f := range e.Fields.List {
				name := ""
				if f.Tag != nil {
					name, _, _ = strings.Cut(reflect.StructTag(strings.Trim(f.Tag.Value, "`")).Get("json"), ",")
				} else if len(f.Names) > 0 {
					name = strings.ToLower(f.Names[0].Name)
				}
				if name != "-" && (len(f.Names) == 0 || f.Names[0].IsExported()) {
					walk(f.Type, owner, name, reached)
				}
			}
		case *ast.Ident:
			if _, isStruct := types[e.Name].(*ast.StructType); isStruct {
				owner = e.Name
			}
			switch class := classOf(owner, field); {
			case e.Name != "string":
				walk(types[e.Name], owner, field, reached)
			case class == identifier && !slices.Contains(identifierFields, field):
				t.Errorf("%s.%s is neither free text nor listed as an identifier", owner, field)
			case class != identifier && !reached:
				t.Errorf("%s.%s is free text, but masked does not reach it", owner, field)
			case class == freeText:
				free++
			}
		}
	}
	for _, name := range commands {
		walk(ast.NewIdent(name), "", "", true)
	}
	if len(commands) < 60 || free < 30 {
		t.Errorf("found only %d commands with %d free texts", len(commands), free)
	}
}
