//go:build long

package acceptance

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// atEveryEntrance plays a row on one ledger for each entrance, and then compares what they have recorded.
func atEveryEntrance(t *testing.T, play func(*defaultsShop)) {
	t.Parallel()
	var mu sync.Mutex
	stored := map[string][]string{}
	t.Cleanup(func() { wantSame(t, stored) })
	for entrance, way := range shortestWays {
		t.Run(entrance, func(t *testing.T) {
			t.Parallel()
			s := newDefaultsShop(t, way)
			play(s)
			mu.Lock()
			defer mu.Unlock()
			stored[entrance] = s.stored
		})
	}
}

func wantSame[T any](t *testing.T, byEntrance map[string]T) {
	t.Helper()
	entrances := slices.Sorted(maps.Keys(byEntrance))
	for _, other := range entrances {
		if diff := cmp.Diff(byEntrance[entrances[0]], byEntrance[other]); diff != "" {
			t.Errorf("the entrances differ (-%s +%s):\n%s", entrances[0], other, diff)
		}
	}
}

// record takes an action that must succeed, and adds the events that it appends to what is compared.
func (s *defaultsShop) record(action func() error) {
	s.t.Helper()
	before := len(s.decisions())
	s.must(action())
	appended := s.decisions()[before:]
	if len(appended) == 0 {
		s.t.Fatal("the action has stored nothing")
	}
	for _, e := range appended {
		s.stored = append(s.stored, e.Type)
		s.stored = append(s.stored, s.comparableFields(e.Data)...)
	}
}

var people = []domain.Role{domain.RoleOwner, domain.RoleAgent, domain.RolePlatform, domain.RoleAuditor}

// decisions are the events that people have caused. Logins are left out, because only the console needs them.
func (s *defaultsShop) decisions() (all []types.Event) {
	for e, err := range s.platform.Events(s.t.Context(), client.EventFilter{}) {
		s.must(err)
		byPerson := slices.Contains(people, domain.ParseActor(e.Actor).Role)
		if byPerson && e.Stream != domain.AccessStream {
			all = append(all, e)
		}
	}
	return all
}

// generated matches payout numbers, times, and what is derived from a ledger's own keys. A digest in base64
// is also matched by its length, because it may have no digit.
var generated = regexp.MustCompile(`\bP[0-9A-Z]{20}\b|\b[a-z]{2}_[0-9A-Z]{16}\b|\d{4}-\d\d-\d\d(T[\d:.]+(Z|[+-][\d:]+))?|[A-Za-z0-9+/=_-]*\d[A-Za-z0-9+/=_-]{20,}|[A-Za-z0-9+/=_-]{20,}\d[A-Za-z0-9+/=_-]*|[A-Za-z0-9_-]{43}`)

// ofTheEntrance are the fields that say how a command came in. Only the console shows an agreement's text.
var ofTheEntrance = []string{"entry", "session", "text_hash"}

// comparableFields lists the values of a document, without what differs between any two ledgers.
func (s *defaultsShop) comparableFields(document []byte) (lines []string) {
	var walk func(path string, value any)
	walk = func(path string, value any) {
		fields, isObject := value.(map[string]any)
		if !isObject {
			text, err := json.Marshal(value)
			s.must(err)
			lines = append(lines, path+"="+generated.ReplaceAllString(string(text), "*"))
		}
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			if !slices.Contains(ofTheEntrance, name) {
				walk(strings.TrimPrefix(path+"."+name, "."), fields[name])
			}
		}
	}
	var value any
	s.must(json.Unmarshal(document, &value))
	walk("", value)
	return lines
}
