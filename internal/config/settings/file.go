package settings

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// maxConfigBytes bounds a settings file: one with a hundred providers has 50 KB.
const maxConfigBytes = 1 << 20

// File is what a settings file says.
type File struct {
	Name      string // "" where there is none
	Empty     bool   // not even a comment is left: it may have been lost while it was saved
	Values    map[string]yamlnode.Text
	Routes    map[string]limit.Rate
	Providers []*identity.Provider
	Logins    []Login
	plain     map[string]any // see plainSettings
}

// settingsReader reads one settings file.
type settingsReader struct {
	yamlnode.Reader
	clock clock.Clock
	out   File
}

// Read reads a settings file; every mistake in it is told with its place. The
// File of a ledger's own folder can't say where that folder is.
func Read(name string, named bool, c clock.Clock) (File, error) {
	data, exposed, err := readConfig(name)
	if err != nil {
		return File{}, problem.Usage("configuration file: %v", err)
	}
	r := &settingsReader{
		Reader: yamlnode.Reader{File: name, Whole: "the configuration file", Mistakes: &yamlnode.Mistakes{}}, clock: c,
		out: File{Name: name, Empty: len(bytes.TrimSpace(data)) == 0, Values: map[string]yamlnode.Text{}, Routes: map[string]limit.Rate{}},
	}
	if blank(data) {
		return r.out, nil
	}
	root := r.Parse(data)
	if root != nil {
		nestDottedKeys(root)
		r.top(root, named, exposed)
	}
	if r.Mistakes.Count() > 0 {
		p := &problem.Problem{Exit: problem.ExitUsage, Code: "BAD_SETTINGS", Message: "invalid configuration file " + name, Try: "amends config reference", More: r.Mistakes.More}
		for _, m := range r.Mistakes.First {
			p.Mistakes = append(p.Mistakes, m.String())
		}
		return File{}, p
	}
	r.out.plain = plainSettings(root)
	return r.out, nil
}

// blank tells of a file in which everything is commented out.
func blank(data []byte) bool {
	for line := range bytes.Lines(bytes.ReplaceAll(data, []byte{'\r'}, []byte{'\n'})) {
		if line = bytes.TrimSpace(line); len(line) > 0 && line[0] != '#' {
			return false
		}
	}
	return true
}

// readConfig also tells whether others can read it. The group of a file of root's is not
// others: so settings are given to a service, which can't change them.
func readConfig(name string) (data []byte, exposed bool, err error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, false, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, false, err
	}
	data, err = io.ReadAll(io.LimitReader(f, maxConfigBytes+1))
	if err == nil && len(data) > maxConfigBytes {
		err = fmt.Errorf("%s is larger than %d bytes", name, maxConfigBytes)
	}
	return data, safefile.Exposed(name, info) && (info.Mode().Perm()&0o007 != 0 || !safefile.OwnedBy(info, 0)), err
}

// sections are the keys of each section of the file; "" is the top.
func sections(named bool) map[string][]string {
	all := map[string][]string{"": {"identity"}, "limits": {"routes"}, "identity": {"providers"}}
	for _, s := range All {
		if s.Name == "config" || s.Name == "context" || s.Name == "home" && !named { // a ledger's file is about that ledger
			continue
		}
		section, key, nested := strings.Cut(s.Name, ".")
		if !nested {
			section, key = "", s.Name
		} else if !slices.Contains(all[""], section) {
			all[""] = append(all[""], section)
		}
		all[section] = append(all[section], key)
	}
	return all
}

func (r *settingsReader) top(root *yaml.Node, named, exposed bool) {
	keys := sections(named)
	top, ok := r.Mapping(root, yamlnode.Place{File: r.File, Line: 1, Col: 1}, "", keys[""])
	if !ok {
		return
	}
	in := map[string]yamlnode.Mapping{"": top}
	for name, known := range keys {
		if name != "" {
			in[name], _ = top.In(name, known)
		}
	}
	for _, s := range All {
		section, key, nested := strings.Cut(s.Name, ".")
		if !nested {
			section, key = "", s.Name
		}
		t := in[section].Text(key)
		if !t.Given() {
			continue
		}
		if err := s.verify(t.Value); err != nil {
			r.Mistakes.Add(t.Place, "%s: %v", s.Name, err)
			continue
		}
		if (s.Name == "views" || s.Name == "store.url") && exposed && hasPassword(t.Value) {
			r.Mistakes.Add(t.Place, "%s contains a password, but other users can read the file; run chmod 600 %s", s.Name, r.File)
		}
		r.out.Values[s.Name] = t
	}
	r.limits(in["limits"])
	if n := in["identity"].Value("providers"); n != nil {
		r.providers(n)
	}
	slices.SortStableFunc(r.Mistakes.First, func(a, b yamlnode.Mistake) int { return a.Line - b.Line })
}

func hasPassword(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return true // nobody knows
	}
	_, has := u.User.Password()
	return has || u.Query().Has("password")
}

func (r *settingsReader) limits(m yamlnode.Mapping) {
	var operations []string
	for _, e := range access.Entries() {
		if e.Scope != access.Open {
			operations = append(operations, e.Operation)
		}
	}
	routes, ok := m.In("routes", operations)
	if !ok {
		return
	}
	for _, key := range routes.Keys {
		t := routes.Text(key.Value)
		rate, err := ParseRate(t.Value)
		if err != nil && t.Given() {
			r.Mistakes.Add(t.Place, "%s: %v", routes.Path(key.Value), err)
		}
		r.out.Routes[key.Value] = rate
	}
}

// providerKeys are the keys of a provider.
var providerKeys = func() (keys []string) {
	for _, s := range FileOnly {
		if key, ok := strings.CutPrefix(s.Name, "· "); ok {
			keys = append(keys, key)
		}
	}
	return keys
}()

func (r *settingsReader) providers(n *yaml.Node) {
	if n.Kind != yaml.SequenceNode {
		r.Wrong(n, "identity.providers: expected a list of providers, each starting with - name: …")
		return
	}
	issuers := map[string]bool{}
	for i, item := range n.Content {
		before := r.Mistakes.Count()
		m, ok := r.Mapping(item, r.Place(item), fmt.Sprintf("identity.providers[%d]", i), providerKeys)
		if !ok {
			continue
		}
		m.Need("name", "issuer", "audience", "roles")
		o := r.provider(m)
		if r.Mistakes.Count() > before {
			continue
		}
		if issuers[o.Issuer] {
			r.Mistakes.Add(m.Place("issuer"), "%s: already used by another provider; each issuer must be unique", m.Path("issuer"))
			continue
		}
		issuers[o.Issuer] = true
		p, err := identity.NewProvider(o)
		if err != nil {
			if why := errors.Unwrap(err); why != nil {
				err = why
			}
			r.Mistakes.Add(r.Place(item), "%s: %v", m.Name, err)
			continue
		}
		r.out.Providers = append(r.out.Providers, p)
		r.login(m, o.Issuer)
	}
}

func (r *settingsReader) provider(m yamlnode.Mapping) identity.ProviderOptions {
	o := identity.ProviderOptions{
		Name: m.Text("name").Value, Issuer: m.Text("issuer").Value, Audience: m.Text("audience").Value, KeysURL: m.Text("keys_url").Value,
		Algorithms: plain(m.List("algorithms")), Clock: r.clock,
		Mapping: identity.Mapping{
			Subject: claim(m, "subject_claim"), Prefix: m.Text("subject_prefix").Value, Role: claim(m, "role_claim"),
			Merchant: claim(m, "merchant_claim"), Only: m.Text("only_merchant").Value, Factors: plain(m.List("second_factors")),
		},
	}
	if t := m.Text("longest_token"); t.Given() {
		var err error
		if o.Longest, err = time.ParseDuration(t.Value); err != nil {
			r.Mistakes.Add(t.Place, "%s: invalid duration %q; use a value such as 8h", m.Path("longest_token"), t.Value)
		}
	}
	if roles, ok := m.In("roles", nil); ok {
		o.Mapping.Roles = map[string]domain.Role{}
		for _, key := range roles.Keys {
			o.Mapping.Roles[key.Value] = domain.Role(roles.Text(key.Value).Value)
		}
	}
	return o
}

// claim is the path of a claim: one name, or a list where it is nested.
func claim(m yamlnode.Mapping, key string) []string {
	n := m.Value(key)
	if n != nil && n.Kind == yaml.SequenceNode {
		return plain(m.List(key))
	}
	if t := m.Text(key); t.Given() {
		return []string{t.Value}
	}
	return nil
}

// plain are the values of texts.
func plain(texts []yamlnode.Text) (all []string) {
	for _, t := range texts {
		all = append(all, t.Value)
	}
	return all
}
