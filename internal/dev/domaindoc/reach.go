package domaindoc

import (
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// reach is what a function can make, by itself and by what it calls.
type reach struct {
	events map[string]bool
	rules  map[string]bool
	steps  []string // at which it evaluates the table of rules
}

// readReach tells of each command which events and refusals it can lead to. It
// follows calls, and functions and variables that are named, without asking when;
// so it may name one too many, but never one too few.
func (d *Domain) readReach() error {
	events := map[string]bool{}
	for _, e := range d.Events {
		events[e.Name] = true
	}
	made := map[string][]string{} // event: commands
	refused := map[string][]string{}
	for i := range d.Commands {
		c := &d.Commands[i]
		if d.source.method(c.Name, "spec") == nil {
			return fmt.Errorf("command %s has no method spec", c.Name)
		}
		r := reach{events: map[string]bool{}, rules: map[string]bool{}}
		if err := d.source.follow(d.source.method(c.Name, "decide"), events, &r, map[ast.Node]bool{}); err != nil {
			return err
		}
		if slices.ContainsFunc(settledEvents, func(e string) bool { return r.events[e] }) {
			if err := d.source.follow(d.source.function("settle"), events, &r, map[ast.Node]bool{}); err != nil {
				return err
			}
		}
		for _, row := range d.Table {
			if slices.ContainsFunc(row.Steps, func(step string) bool { return slices.Contains(r.steps, step) }) {
				r.rules[row.Code] = true
			}
		}
		c.Events = slices.Sorted(maps.Keys(r.events))
		if d.source.underPolicy(c.Name) { // Decide itself puts this event first
			c.Events = slices.Insert(c.Events, 0, domain.TypeName(domain.PolicyAdopted{}))
		}
		for _, e := range c.Events {
			made[e] = append(made[e], c.Name)
		}
		for _, rule := range d.Rules { // in their order
			if r.rules[rule.Code] {
				c.Rules = append(c.Rules, rule.Code)
				refused[rule.Code] = append(refused[rule.Code], c.Name)
			}
		}
	}
	for i := range d.Events {
		d.Events[i].Commands = made[d.Events[i].Name]
	}
	for i := range d.Rules {
		d.Rules[i].Commands = refused[d.Rules[i].Code]
	}
	return nil
}

// settledEvents are the events after which Decide may find consequences for the payout's promise.
var settledEvents = eventtypes.Of(
	domain.PayoutReplaced{}, domain.PayoutPaid{}, domain.PayoutFailed{}, domain.PayoutReturned{}, domain.ReturnReversed{},
	domain.PayoutExpired{}, domain.PayoutRejected{}, domain.PayoutCancelled{}, domain.TransferRejected{}, domain.UnpaidClosed{},
	domain.DisputeResolved{}, domain.BreakOpened{}, domain.WalletDebited{},
)

// function finds a function or method whose name is unique.
func (s *source) function(name string) ast.Node {
	for _, fn := range s.funcs {
		if fn.Name.Name == name {
			return fn
		}
	}
	return nil
}

// underPolicy reports whether the spec of a command has the kind underPolicy.
func (s *source) underPolicy(command string) bool {
	for n := range ast.Preorder(s.method(command, "spec")) {
		if id, ok := n.(*ast.Ident); ok && id.Name == "underPolicy" {
			return true
		}
	}
	return false
}

func (s *source) method(command, name string) *ast.FuncDecl {
	for _, fn := range s.funcs {
		if fn.Name.Name == name && fn.Recv != nil && isIdent(fn.Recv.List[0].Type, command) {
			return fn
		}
	}
	return nil
}

// follow adds what a function, or the start of a variable, can make.
func (s *source) follow(n ast.Node, events map[string]bool, r *reach, seen map[ast.Node]bool) error {
	if n == nil || seen[n] {
		return nil
	}
	seen[n] = true
	if fn, ok := n.(*ast.FuncDecl); ok {
		failures, err := s.failuresOf(fn)
		if err != nil {
			return err
		}
		for _, f := range failures {
			r.rules[f.rule] = true
		}
	}
	var err error
	ast.Inspect(n, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CompositeLit:
			r.event(s.info.Types[n].Type, events)
			for _, element := range n.Elts { // an event that its command embeds, as in []Event{c.FileAttached}
				if _, field := element.(*ast.SelectorExpr); field {
					r.event(s.info.Types[element].Type, events)
				}
			}
		case *ast.BinaryExpr:
			return s.stepsIn(n.Y) == nil // comparing with a step does not evaluate it
		case *ast.CaseClause:
			return len(n.List) == 0 || s.stepsIn(n.List[0]) == nil
		case *ast.CallExpr: // a conversion, such as AgentAdded(c)
			if tv := s.info.Types[n.Fun]; tv.IsType() {
				r.event(tv.Type, events)
			}
		case *ast.Ident:
			obj := s.info.Uses[n]
			r.steps = append(r.steps, s.stepsIn(n)...)
			if fn := s.funcs[obj]; fn != nil {
				err = firstErr(err, s.follow(fn, events, r, seen))
			} else if v, ok := s.vars[obj]; ok && n.Name != "payoutRules" {
				err = firstErr(err, s.follow(v, events, r, seen))
			}
		}
		return true
	})
	return err
}

func firstErr(a, b error) error {
	if a != nil {
		return a
	}
	return b
}

func (r *reach) event(t types.Type, events map[string]bool) {
	if named, ok := t.(*types.Named); ok && events[named.Obj().Name()] {
		r.events[named.Obj().Name()] = true
	}
}
