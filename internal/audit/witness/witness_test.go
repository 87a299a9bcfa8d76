package witness_test

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"

	"golang.org/x/mod/sumdb/note"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// post sends a request as it is.
func post(t *testing.T, address, body string) (status int, kind, text string) {
	t.Helper()
	answer, err := http.Post(address+"/add-checkpoint", "text/plain", strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	b, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return answer.StatusCode, answer.Header.Get("Content-Type"), string(b)
}

// Each answer that the protocol asks for, in its order.
func TestAnswersOfTheProtocol(t *testing.T) {
	l, log := newLedger(t), (&events{}).add(300, "a")
	checkpoints, at300 := l.sign(t, "/a", log)
	log.add(500, "b")
	at800, err := checkpoints.Sign(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	proof := func(size, old int64) (lines string) {
		p, err := checkpoints.Tree().ProveTree(t.Context(), size, old)
		if err != nil {
			t.Fatal(err)
		}
		for _, h := range p {
			lines += h.String() + "\n"
		}
		return lines
	}
	_, other := l.sign(t, "/other", (&events{}).add(800, "c"))
	_, same := l.sign(t, "/same", (&events{}).add(300, "c"))
	stranger := newLedger(t)
	_, unknown := stranger.sign(t, "/", (&events{}).add(1, "a"))
	forged := strings.Replace(string(at300.Signed), "\n300\n", "\n301\n", 1)
	signer := newSigner(t, "w1")
	_, server := serve(t, witness.Options{Signer: signer, Logs: []audit.Public{l.key.Public}})

	for _, tt := range []struct {
		name, body string
		want       int
		text       string
	}{
		{"no old size", "\n\n" + string(at300.Signed), 400, ""},
		{"old size with a zero", "old 00\n\n" + string(at300.Signed), 400, ""},
		{"no checkpoint", "old 0\n\n", 404, ""},
		{"nothing", "", 400, ""},
		{"64 hashes", "old 1\n" + strings.Repeat(at300.Root.String()+"\n", 64) + "\n" + string(at300.Signed), 400, ""},
		{"unknown ledger", "old 0\n\n" + string(unknown.Signed), 404, ""},
		{"forged", "old 0\n\n" + forged, 403, ""},
		{"older than what is said to be old", "old 301\n\n" + string(at300.Signed), 400, ""},
		{"unknown as yet", "old 5\n" + proof(300, 5) + "\n" + string(at300.Signed), 409, "0\n"},
		{"a proof of nothing", "old 0\n" + proof(300, 5) + "\n" + string(at300.Signed), 422, ""},
		{"the first one", "old 0\n\n" + string(at300.Signed), 200, "— w1 "},
		{"again, as if it were the first", "old 0\n\n" + string(at300.Signed), 409, "300\n"},
		{"again", "old 300\n\n" + string(at300.Signed), 200, "— w1 "},
		{"as many events with another root", "old 300\n\n" + string(same.Signed), 422, ""},
		{"without a proof", "old 300\n\n" + string(at800.Signed), 422, ""},
		{"the proof of another size", "old 300\n" + proof(800, 301) + "\n" + string(at800.Signed), 422, ""},
		{"another history", "old 300\n" + proof(800, 300) + "\n" + string(other.Signed), 422, ""},
		{"the next one", "old 300\n" + proof(800, 300) + "\n" + string(at800.Signed), 200, "— w1 "},
		{"an older one", "old 0\n\n" + string(at300.Signed), 409, "800\n"},
	} {
		status, kind, text := post(t, server.URL, tt.body)
		if status != tt.want || !strings.HasPrefix(text, tt.text) || (status == 409) != (kind == "text/x.tlog.size") {
			t.Errorf("%s: %d %s %q, want %d %q", tt.name, status, kind, text, tt.want, tt.text)
		}
	}

	sum := sha256.Sum256([]byte(l.key.Public.Origin()))
	for hash, want := range map[string]int{hex.EncodeToString(sum[:]): 200, hex.EncodeToString(sum[1:]) + "00": 404} {
		answer, err := http.Get(server.URL + "/" + hash + "/checkpoint")
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(answer.Body)
		if answer.Body.Close(); err != nil || answer.StatusCode != want {
			t.Fatalf("%d, %v", answer.StatusCode, err)
		}
		if want != 200 {
			continue
		}
		n, err := note.Open(b, note.VerifierList(signer.Key, l.key.Public.Verifier()))
		if err != nil || len(n.Sigs) != 2 || !strings.Contains(n.Text, "\n800\n") {
			t.Errorf("what it shows: %v, %v", n, err)
		}
	}
}

// A witness that starts again goes on from what it signed.
func TestWitnessRemembers(t *testing.T) {
	l, log, disk := newLedger(t), (&events{}).add(300, "a"), vfs.NewMem()
	checkpoints, first := l.sign(t, "/a", log)
	signer := newSigner(t, "w1")
	o := witness.Options{FS: disk, Dir: "/", Signer: signer, Logs: []audit.Public{l.key.Public}}
	_, server := serve(t, o)
	if _, err := asker(t, server.URL, signer.Key).Ask(t.Context(), first, checkpoints.Tree()); err != nil {
		t.Fatal(err)
	}
	_, server = serve(t, o)
	_, other := l.sign(t, "/b", (&events{}).add(300, "b"))
	if status, _, text := post(t, server.URL, "old 0\n\n"+string(other.Signed)); status != 409 || text != "300\n" {
		t.Errorf("%d %q", status, text)
	}
	if status, _, _ := post(t, server.URL, "old 300\n\n"+string(other.Signed)); status != 422 {
		t.Errorf("%d", status)
	}
}

// Two histories that are offered at once are never both signed.
func TestOneOfTwoHistoriesIsSigned(t *testing.T) {
	l, signer := newLedger(t), newSigner(t, "w1")
	_, server := serve(t, witness.Options{Signer: signer, Logs: []audit.Public{l.key.Public}})
	var all sync.WaitGroup
	signed := make([]bool, 8)
	bodies := make([]string, len(signed))
	for i := range signed {
		_, c := l.sign(t, fmt.Sprint("/", i), (&events{}).add(10+i, fmt.Sprint(i)))
		bodies[i] = "old 0\n\n" + string(c.Signed)
	}
	for i := range signed {
		all.Go(func() {
			status, _, _ := post(t, server.URL, bodies[i])
			signed[i] = status == 200
		})
	}
	all.Wait()
	n := 0
	for _, yes := range signed {
		if yes {
			n++
		}
	}
	if n != 1 {
		t.Errorf("%d of %d histories were signed", n, len(signed))
	}
}
