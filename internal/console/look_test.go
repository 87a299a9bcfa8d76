//go:build long

package console

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Every page of the table is right on a phone and on a desk: nothing scrolls sideways, no
// text is cut, and nobody is kept out who sees little, hears it read, or has a keyboard
// alone. Languages, light and dark take turns.
func TestLook(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node, and checking it takes long")
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "12.30")
	(&consoletest.FormSite{Site: s}).AddCase(no)
	s.Refuse("o2")
	c := consoletest.NewChrome(t, s)
	b := c.Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.Open("/console/login")
	b.Sound("login")
	turns := 0
	roles := []string{"owner", "platform", "agent", "auditor"}
	for _, as := range roles {
		b.As(as)
		for _, p := range consoletest.AllPages() {
			if i := slices.IndexFunc(roles, func(role string) bool { return consoletest.SeenBy(role, &p) }); i < 0 || roles[i] != as {
				continue // it is somebody else's, or was looked at already
			}
			at := "/console" + strings.ReplaceAll(consoletest.Sample.Replace(p.Path), consoletest.SamplePayout, no) + "?merchant=m1"
			for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
				langs := explain.Langs()
				b.Turn(consoletest.Look{Width: width, Lang: string(langs[turns%len(langs)]), Dark: turns/2%2 == 1, Script: true})
				turns++
				b.Open(at)
				b.Sound(p.Name + "-" + as)
			}
		}
	}
	if turns < 2*len(consoletest.AllPages()) {
		t.Errorf("%d looks at %d pages", turns, len(consoletest.AllPages()))
	}
	b.Turn(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Dark: true, Script: true})
	b.Open("/console/account")
	b.Press(`.page form[action="/console/logout"] button`)
	b.Sound("logged-out")
	if _, err := s.As(apitest.Owner).Caller(t.Context()); err != nil { // it is the browser that forgets
		t.Error(err)
	}
}
