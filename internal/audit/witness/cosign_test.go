package witness_test

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"github.com/amends-ledger/amends/internal/audit/witness"
)

// The bytes that are signed are those of tlog-cosignature: its own example, made again by
// hand beside the signer.
func TestCosignatureIsThatOfTheProtocol(t *testing.T) {
	secret, err := witness.NewSecret(bytes.NewReader(bytes.Repeat([]byte{7}, 64)), "witness.example.com/w1")
	if err != nil {
		t.Fatal(err)
	}
	s, err := witness.NewSigner(secret, func() time.Time { return time.Unix(1679315147, 0) })
	if err != nil {
		t.Fatal(err)
	}
	const text = "example.com/behind-the-sofa\n20852163\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n"
	signed, err := note.Sign(&note.Note{Text: text}, s)
	if err != nil {
		t.Fatal(err)
	}
	n, err := note.Open(signed, note.VerifierList(s.Key))
	if err != nil {
		t.Fatal(err)
	}
	b, err := base64.StdEncoding.DecodeString(n.Sigs[0].Base64)
	if err != nil || len(b) != 4+8+64 {
		t.Fatalf("%d bytes, %v", len(b), err)
	}
	// The example's line begins with the same time, behind the id of another key.
	example, err := base64.StdEncoding.DecodeString("jWbPPwAAAABkGFDLEZMHwSRaJNiIDoe9DYn/zXcrtPHeolMI5OWXEhZCB9dlrDJsX3b2oyin1nPZqhf5nNo0xUe+mbIUBkBIfZ+qnA==")
	if err != nil || len(example) != len(b) || !bytes.Equal(example[4:12], b[4:12]) {
		t.Errorf("% x, want the time % x", b[4:12], example[4:12])
	}
	public, err := base64.StdEncoding.DecodeString(s.Key.String()[strings.LastIndex(s.Key.String(), "+")+1:])
	if err != nil || public[0] != 4 {
		t.Fatalf("the key's kind is %d, %v", public[0], err)
	}
	if !ed25519.Verify(public[1:], []byte("cosignature/v1\ntime 1679315147\n"+text), b[12:]) {
		t.Error("what is signed is not what the protocol says")
	}
	if at, err := witness.SignedAt(n.Sigs[0]); err != nil || at.Unix() != 1679315147 {
		t.Errorf("signed at %v, %v", at, err)
	}
	for i := range len(signed) {
		changed := bytes.Clone(signed)
		changed[i] ^= 1
		if n, err := note.Open(changed, note.VerifierList(s.Key)); err == nil && n.Text != text {
			t.Fatalf("byte %d changed: %v is signed", i, n.Text)
		}
	}
}

func TestKeys(t *testing.T) {
	s := newSigner(t, "witness.example/w1")
	again, err := witness.ParseKey(" " + s.Key.String() + "\n")
	if err != nil || again.String() != s.Key.String() || again.KeyHash() != s.Key.KeyHash() {
		t.Fatalf("%v, %v", again, err)
	}
	plain, vkey, err := note.GenerateKey(nil, "w2") // as tools print it that know no other kind
	if err != nil {
		t.Fatal(err)
	}
	signer, err := witness.NewSigner(plain, nil)
	if err != nil {
		t.Fatal(err)
	}
	if k, err := witness.ParseKey(vkey); err != nil || k.String() != signer.Key.String() {
		t.Errorf("%v, %v, want %v", k, err, signer.Key)
	}
	text := s.Key.String()
	for i := range text { // a damaged key must not become another one
		b := []byte(text)
		b[i] ^= 1
		if k, err := witness.ParseKey(string(b)); err == nil {
			t.Errorf("character %d changed gives %v", i, k)
		}
	}
	for _, bad := range []string{"", "w", "w+", "w+00000000+", "w 1+00000000+AAAA", plain} {
		if _, err := witness.ParseKey(bad); err == nil || strings.Contains(err.Error(), plain) {
			t.Errorf("%q is a key: %v", bad, err)
		}
	}
	if _, err := witness.NewSecret(nil, "two words"); err == nil {
		t.Error("a name has a blank")
	}
	if _, err := witness.NewSigner(text, nil); err == nil {
		t.Error("a public key signs")
	}
}
