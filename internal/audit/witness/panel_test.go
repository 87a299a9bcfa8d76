package witness_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"golang.org/x/mod/sumdb/note"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
)

// What witnesses sign is kept beside the checkpoint, one that is away is told of, and comes
// back by itself.
func TestPanel(t *testing.T) {
	l, log := newLedger(t), (&events{}).add(300, "a")
	checkpoints, _ := l.sign(t, "/checkpoints", log)
	s1, s2 := newSigner(t, "w1"), newSigner(t, "w2")
	logs := []audit.Public{l.key.Public}
	w1, first := serve(t, witness.Options{Signer: s1, Logs: logs})
	w2, _ := serve(t, witness.Options{Signer: s2, Logs: logs})
	away := true
	second := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if away {
			http.Error(out, "away", http.StatusBadGateway)
			return
		}
		w2.ServeHTTP(out, r)
	}))
	defer second.Close()
	p := witness.NewPanel(witness.PanelOptions{
		Checkpoints: checkpoints, FS: l.fs, Dir: "/checkpoints",
		Witnesses: []*witness.Asker{asker(t, first.URL, s1.Key), asker(t, second.URL, s2.Key)},
	})
	signers := func(size int64) (names string) {
		t.Helper()
		c, ok, err := witness.Read(l.fs, "/checkpoints", l.key.Public)
		if err != nil || !ok || c.Size != size {
			t.Fatalf("%d events, %v, %v", c.Size, ok, err)
		}
		n, err := note.Open(c.Signed, note.VerifierList(l.key.Public.Verifier(), s1.Key, s2.Key))
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range n.Sigs[1:] {
			names += s.Name
		}
		return names
	}
	offer := func(all bool) {
		t.Helper()
		if err := p.Offer(t.Context(), all); err != nil {
			t.Fatal(err)
		}
	}
	offer(false)
	if got := signers(300); got != "w1" {
		t.Errorf("signed by %s", got)
	}
	if s := p.States(); s[0].Size != 300 || s[0].Why != "" || s[0].At.IsZero() || s[1].Size != 0 || !strings.Contains(s[1].Why, "502") || s[1].Disagrees {
		t.Errorf("%+v", s)
	}
	away = false
	offer(false) // it was asked a moment ago
	if got := signers(300); got != "w1" {
		t.Errorf("signed by %s", got)
	}
	offer(true)
	if got := signers(300); got != "w1w2" {
		t.Errorf("signed by %s", got)
	}
	log.add(700, "b")
	if _, err := checkpoints.Sign(t.Context()); err != nil {
		t.Fatal(err)
	}
	offer(false)
	if got := signers(1000); got != "w1w2" {
		t.Errorf("signed by %s", got)
	}
	_ = w1

	// The log's end is lost, and the checkpoint with it: the ledger alone notices nothing.
	old := (&events{}).add(300, "a").add(200, "b")
	restored, _ := l.sign(t, "/restored", old)
	again := witness.NewPanel(witness.PanelOptions{Checkpoints: restored, FS: l.fs, Dir: "/restored", Witnesses: []*witness.Asker{asker(t, first.URL, s1.Key)}})
	if err := again.Offer(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	if s := again.States()[0]; !s.Disagrees || !strings.Contains(s.Why, "seen 1000 events, but this ledger has signed 500") {
		t.Errorf("an old copy: %+v", s)
	}
	// It grows over what was lost, with other events.
	old.add(900, "c")
	longer, err := restored.Sign(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := asker(t, first.URL, s1.Key).Ask(t.Context(), longer, restored.Tree()); !errors.Is(err, witness.ErrDisagrees) {
		t.Errorf("another history: %v", err)
	}
}

func TestAnswersThatAreNone(t *testing.T) {
	l, signer := newLedger(t), newSigner(t, "w1")
	checkpoints, c := l.sign(t, "/a", (&events{}).add(3, "a"))
	other := newSigner(t, "w1")
	signed, err := note.Sign(&note.Note{Text: string(c.Signed[:strings.Index(string(c.Signed), "\n\n")+1])}, other)
	if err != nil {
		t.Fatal(err)
	}
	_, line, _ := strings.Cut(string(signed), "\n\n")
	for name, tt := range map[string]struct {
		status     int
		body, want string
	}{
		"nothing":             {200, "", "no signature"},
		"somebody else's":     {200, line, "no signature"},
		"a page":              {200, "<html>", "no signature"},
		"a conflict and why":  {409, "busy", "HTTP 409"},
		"always elsewhere":    {409, "2\n", "different log size"},
		"too long":            {200, strings.Repeat("x", 1<<17), "too large"},
		"does not know us":    {404, "", "amends audit key"},
		"refuses":             {403, "", "403"},
		"a redirect":          {307, "", "307"},
		"is broken":           {500, "", "500"},
		"knows other history": {422, "", "differ from those"},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) {
			out.WriteHeader(tt.status)
			_, _ = out.Write([]byte(tt.body))
		}))
		if _, err := asker(t, server.URL, signer.Key).Ask(t.Context(), c, checkpoints.Tree()); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%s: %v", name, err)
		}
		server.Close()
	}
	for _, address := range []string{"", "witness.example", "http://witness.example", "https://user:secret@witness.example"} {
		if _, err := witness.NewAsker(address, signer.Key); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%q: %v", address, err)
		}
	}
}
