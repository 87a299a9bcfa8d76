package compat

import (
	"fmt"
	"go/types"
	"slices"
	"strings"
)

// goAPI is a set of documented packages, by their folder in the module.
type goAPI map[string]*types.Package

// lines describes every exported name, field and method that keep accepts.
func (api goAPI) lines(keep func(name string) bool) (lines []string) {
	add := func(name, fact string) {
		if keep(name) {
			lines = append(lines, Line(name, fact))
		}
	}
	for folder, p := range api {
		add(p.Name(), "folder "+folder)
		for _, object := range exported(p) {
			name := qualified(object)
			switch object := object.(type) {
			case *types.Const:
				add(name, "const "+spell(object.Type())+" = "+object.Val().ExactString())
			case *types.Var:
				add(name, "var "+spell(object.Type()))
			case *types.Func:
				add(name, spell(object.Type()))
			case *types.TypeName:
				add(name, "type "+kind(object.Type()))
				for _, member := range members(object.Type()) {
					add(name+"."+member.Name(), memberKind(object.Type(), member)+" "+spell(member.Type()))
				}
			}
		}
	}
	return lines
}

func exported(p *types.Package) (all []types.Object) {
	for _, name := range p.Scope().Names() {
		if object := p.Scope().Lookup(name); object.Exported() {
			all = append(all, object)
		}
	}
	return all
}

func qualified(object types.Object) string { return object.Pkg().Name() + "." + object.Name() }

// members returns the exported fields and methods of a type, with the promoted ones.
func members(t types.Type) []types.Object {
	all := fields(t)
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		all = append(all, method.Obj())
	}
	return slices.DeleteFunc(all, func(member types.Object) bool { return !member.Exported() })
}

func fields(t types.Type) (all []types.Object) {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			if all = append(all, field); field.Embedded() {
				all = append(all, fields(field.Type())...)
			}
		}
	}
	return all
}

func memberKind(owner types.Type, member types.Object) string {
	if _, isField := member.(*types.Var); isField {
		return "field"
	}
	if types.NewMethodSet(owner).Lookup(member.Pkg(), member.Name()) == nil {
		return "pointer method"
	}
	return "method"
}

// implementable reports whether t is an interface that a program can implement.
func implementable(t types.Type) bool {
	i, ok := t.Underlying().(*types.Interface)
	return ok && len(members(i)) == i.NumMethods()
}

// kind describes a type without its members, which may grow unless programs implement them.
func kind(t types.Type) string {
	switch under := t.Underlying().(type) {
	case *types.Struct:
		return "struct"
	case *types.Interface:
		if !implementable(t) {
			return "sealed interface"
		}
		var names []string
		for method := range under.Methods() {
			names = append(names, method.Name())
		}
		return "interface of " + strings.Join(names, ", ")
	default:
		return spell(under)
	}
}

// spell writes a type without what a program cannot notice: the names of parameters, and the
// folders of packages.
func spell(t types.Type) string {
	switch t := t.(type) {
	case *types.Signature:
		text := "func"
		for p := range t.TypeParams().TypeParams() {
			text += "[" + spell(p.Constraint()) + "]"
		}
		text += tuple(t.Params(), t.Variadic())
		if t.Results().Len() > 0 {
			text += " " + tuple(t.Results(), false)
		}
		return text
	case *types.Interface:
		var methods []string
		for method := range t.Methods() {
			methods = append(methods, method.Name()+" "+spell(method.Type()))
		}
		return "interface{" + strings.Join(methods, "; ") + "}"
	}
	return types.TypeString(t, (*types.Package).Name)
}

func tuple(vars *types.Tuple, variadic bool) string {
	var all []string
	for v := range vars.Variables() {
		all = append(all, spell(v.Type()))
	}
	if last := len(all) - 1; variadic {
		all[last] = "..." + strings.TrimPrefix(all[last], "[]")
	}
	return fmt.Sprintf("(%s)", strings.Join(all, ", "))
}
