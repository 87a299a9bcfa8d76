package compat

import (
	"go/types"
	"regexp"
	"strings"
)

// promise selects the Go names that the docs show, and those that a program needs to use them.
type promise struct {
	api   goAPI
	shown map[string]bool // "package.Name", and ".Member" of any type
	names map[string]bool
	whole map[string]bool // the types whose members are all promised
}

var (
	selector   = regexp.MustCompile(`(\w*)(\.[A-Z]\w*)`)
	literalKey = regexp.MustCompile(`[{,]\s*([A-Z]\w*): `)
)

// promised returns the names that docs show, and the roots with all their members.
func (api goAPI) promised(docs string, roots []types.Object) map[string]bool {
	p := &promise{api: api, shown: map[string]bool{}, names: map[string]bool{}, whole: map[string]bool{}}
	for _, match := range selector.FindAllStringSubmatch(docs, -1) {
		p.shown[match[0]], p.shown[match[2]] = true, true
	}
	for _, match := range literalKey.FindAllStringSubmatch(docs, -1) {
		p.shown["."+match[1]] = true
	}
	for _, root := range roots {
		p.add(root, true)
	}
	for _, pkg := range api {
		p.names[pkg.Name()] = true
		for _, object := range exported(pkg) {
			if p.shown[qualified(object)] {
				p.add(object, false)
			}
		}
	}
	return p.names
}

func (p *promise) add(object types.Object, whole bool) {
	name, t := qualified(object), object.Type()
	whole = whole || implementable(t) // an implementation must read its arguments and fill its results
	if p.whole[name] || (p.names[name] && !whole) {
		return
	}
	p.names[name], p.whole[name] = true, whole
	if _, isType := object.(*types.TypeName); !isType {
		p.addTypes(spell(t), whole)
		return
	}
	p.addTypes(kind(t), whole)
	for _, member := range members(t) {
		if !whole && !p.shown["."+member.Name()] {
			continue
		}
		p.names[name+"."+member.Name()] = true
		p.addTypes(spell(member.Type()), whole)
	}
	for _, other := range exported(object.Pkg()) {
		if _, isConst := other.(*types.Const); isConst && other.Type() == t {
			p.names[qualified(other)] = true
		}
	}
}

// addTypes adds the documented packages' types that a spelled type mentions.
func (p *promise) addTypes(spelled string, whole bool) {
	for _, match := range selector.FindAllStringSubmatch(spelled, -1) {
		for _, pkg := range p.api {
			if object := pkg.Scope().Lookup(strings.TrimPrefix(match[2], ".")); object != nil && pkg.Name() == match[1] {
				p.add(object, whole)
			}
		}
	}
}
