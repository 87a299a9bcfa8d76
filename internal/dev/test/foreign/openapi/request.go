package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// operation is one of the document.
type operation struct {
	id, method, path string
	op               node
	roles            []string
}

// operationsOf lists the document's operations by their ids.
func operationsOf(doc node) (all []operation) {
	paths, _ := doc["paths"].(node)
	for path, item := range paths {
		for method, op := range item.(node) {
			op := op.(node)
			o := operation{id: fmt.Sprint(op["operationId"]), method: strings.ToUpper(method), path: path, op: op}
			roles, _ := op["x-roles"].([]any)
			for _, r := range roles {
				o.roles = append(o.roles, fmt.Sprint(r))
			}
			all = append(all, o)
		}
	}
	slices.SortFunc(all, func(a, b operation) int { return strings.Compare(a.id, b.id) })
	return all
}

// attempt is a request that was made.
type attempt struct {
	request *http.Request
	body    string
	bad     bool // it was meant to be bad
}

// attempt makes a request for the operation, a good one or one that is bad in one way.
func (g *generator) attempt(base string, o operation, tokens map[string]string) (attempt, error) {
	a := attempt{bad: g.oneIn(2)}
	badBody := a.bad && o.op["requestBody"] != nil && !g.oneIn(4)
	badParam := a.bad && !badBody
	path, query, header := o.path, url.Values{}, http.Header{}
	params, _ := o.op["parameters"].([]any)
	invalid := -1
	if badParam && len(params) > 0 {
		invalid = g.IntN(len(params))
	}
	for i, p := range params {
		p := p.(node)
		name, where := p["name"].(string), p["in"].(string)
		if p["required"] != true && i != invalid && !g.oneIn(3) || name == "follow" { // a feed without an end is another test's
			continue
		}
		if name == "Amends-Actor" && i != invalid { // it would replace the role that the response is judged by
			continue
		}
		schema, _ := p["schema"].(node)
		text := flat(g.value(name, schema))
		if i == invalid {
			text = pick(g, awkward...)
		}
		switch where {
		case "path":
			if text == "" {
				text = "x"
			}
			path = strings.ReplaceAll(path, "{"+name+"}", url.PathEscape(text))
		case "query":
			if name == "min_position" && i != invalid {
				text = "1"
			}
			if text != "" { // an empty parameter is none
				query.Set(name, text)
			}
		case "header":
			header.Set(name, oneLine(text))
		}
	}
	if badParam && g.oneIn(4) {
		if name, text := pick(g, "surprise", "limit", "cursor", "debug"), pick(g, awkward...); text != "" {
			query.Set(name, text)
		}
	}
	content := g.body(o, &a, badBody)
	at := base + path
	if len(query) > 0 {
		at += "?" + query.Encode()
	}
	r, err := http.NewRequest(o.method, at, strings.NewReader(a.body))
	if err != nil {
		return a, err
	}
	r.Header = header
	if a.body != "" || o.op["requestBody"] != nil && g.oneIn(2) {
		r.Header.Set("Content-Type", content)
	}
	if r.Header.Get("Idempotency-Key") != "" && !g.oneIn(8) {
		r.Header.Set("Idempotency-Key", fmt.Sprintf("k-%x", g.Uint64()))
	}
	if token := g.token(o, tokens); token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	if g.oneIn(10) {
		r.Header.Set("Accept-Language", pick(g, "zh-Hans", "zh-TW, en;q=0.5", "xx", strings.Repeat("a,", 300)))
	}
	a.request = r
	return a, nil
}

// body makes the request's, and says of which type it is.
func (g *generator) body(o operation, a *attempt, bad bool) (contentType string) {
	body, _ := o.op["requestBody"].(node)
	content, _ := body["content"].(node)
	for kind, c := range content {
		contentType = kind
		schema, _ := c.(node)["schema"].(node)
		rows := 1
		if strings.Contains(kind, "ndjson") {
			rows = 1 + g.IntN(4)
		}
		for range rows {
			text := ""
			if bad {
				text = g.almost(schema)
			} else {
				b, err := json.Marshal(g.value("", schema))
				if err != nil {
					panic(err) // what was made of JSON is JSON
				}
				text = string(b)
			}
			a.body += text
			if strings.Contains(kind, "ndjson") {
				a.body += "\n"
			}
		}
		if bad && g.oneIn(10) {
			contentType = pick(g, "text/plain", "application/xml", "", "application/json; charset=latin1", "multipart/form-data")
		}
	}
	return contentType
}

// token is mostly one of a role that may, sometimes another's, none, or nonsense.
func (g *generator) token(o operation, tokens map[string]string) string {
	if len(o.roles) > 0 && !g.oneIn(10) {
		return tokens[pick(g, o.roles...)]
	}
	return pick(g, "", "nonsense", tokens["agent"], tokens["platform"])
}

// flat is a parameter's text; a list is separated by commas.
func flat(v any) string {
	if list, ok := v.([]any); ok {
		var out []string
		for _, e := range list {
			out = append(out, fmt.Sprint(e))
		}
		return strings.Join(out, ",")
	}
	return fmt.Sprint(v)
}

// oneLine is what an HTTP client lets into a header.
func oneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return -1
		}
		return r
	}, s)
}
