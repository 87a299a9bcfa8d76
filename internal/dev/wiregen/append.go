package main

import (
	"fmt"
	"strings"
)

// appender writes the function that appends one struct.
func (w *writer) appender(o *object) {
	w.line("func append%s(b []byte, v *%s, odd *bool) []byte {", title(o.name), o.name)
	for i := range o.members {
		m, before := &o.members[i], ","
		if i == 0 {
			before = "{"
		}
		key := fmt.Sprintf("append(b, `%s%q:`...)", before, m.key)
		if !m.optional() {
			w.value(key, m.shape, "v."+m.path)
			continue
		}
		w.line("if %s {", present(m, "v."+m.path))
		sh, x := m.shape.pointee("v." + m.path)
		w.value(key, sh, x)
		w.line("}")
	}
	if len(o.members) == 0 {
		w.line("b = append(b, '{')")
	}
	w.line("return append(b, '}')\n}\n")
}

// pointee is what a pointer that is not nil points to, and how to get there; any
// other expression stays as it is.
func (sh *shape) pointee(x string) (*shape, string) {
	if sh.kind == kPointer {
		return sh.elem, "(*" + x + ")"
	}
	return sh, x
}

// present is the condition under which an optional member is written.
func present(m *member, x string) string {
	if m.omitZero {
		switch sh := m.shape; sh.kind {
		case kTime:
			return "!" + x + ".IsZero()"
		case kPointer:
			return x + " != nil"
		case kSlice:
			return x + " != nil"
		case kString:
			return x + ` != ""`
		case kInt:
			return x + " != 0"
		default:
			if sh.zero == zeroByMethod {
				return "!" + x + ".IsZero()"
			}
			return fmt.Sprintf("%s != (%s{})", x, sh.expr)
		}
	}
	switch m.shape.kind {
	case kString, kSlice:
		return "len(" + x + ") > 0"
	case kInt:
		return x + " != 0"
	}
	return x + " != nil"
}

// value appends the expression x of shape sh to the buffer that is the expression b.
func (w *writer) value(b string, sh *shape, x string) {
	switch sh.kind {
	case kString:
		w.line("b = appendString(%s, %s)", b, conversion(sh, x, "string"))
	case kInt:
		w.line("b = strconv.AppendInt(%s, %s, 10)", b, conversion(sh, x, "int64"))
	case kTime:
		w.line("b = appendTime(%s, %s, odd)", b, x)
	case kOwn:
		w.line("b = %s.appendWire(%s, odd)", x, b)
	case kStruct:
		w.need(sh.expr)
		w.line("b = append%s(%s, %s, odd)", title(sh.expr), b, address(x))
	case kPointer:
		w.nilOr(b, x, func() { w.value("b", sh.elem, "(*"+x+")") })
	case kSlice:
		w.nilOr(b, x, func() {
			i := w.variable("i")
			w.line("b = append(b, '[')\nfor %s := range %s {\nif %s > 0 {\nb = append(b, ',')\n}", i, x, i)
			w.value("b", sh.elem, fmt.Sprintf("%s[%s]", x, i))
			w.line("}\nb = append(b, ']')")
		})
	}
}

// nilOr appends null for a nil x, and otherwise what body appends to b.
func (w *writer) nilOr(b, x string, body func()) {
	w.line("b = %s\nif %s == nil {\nb = append(b, `null`...)\n} else {", b, x)
	w.depth++
	body()
	w.depth--
	w.line("}")
}

// variable is a name that no enclosing loop has.
func (w *writer) variable(name string) string { return fmt.Sprint(name, w.depth) }

// address is the address of x, where x is not what a pointer points to already.
func address(x string) string {
	if p, ok := strings.CutPrefix(x, "(*"); ok && strings.HasSuffix(p, ")") {
		return strings.TrimSuffix(p, ")")
	}
	return "&" + x
}
