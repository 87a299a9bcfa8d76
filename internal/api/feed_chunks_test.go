package api

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// chunkRecorder notes the size of each write, and calls afterWrite before the next.
type chunkRecorder struct {
	*httptest.ResponseRecorder
	sizes      []int
	afterWrite func()
}

func (r *chunkRecorder) Write(b []byte) (int, error) {
	r.sizes = append(r.sizes, len(b))
	r.afterWrite()
	return r.ResponseRecorder.Write(b)
}

func TestFeedChecksItsTokenBeforeEachChunk(t *testing.T) {
	t.Parallel()
	const credits, chunk = 400, 64 << 10
	w := newWorld(t)
	w.open()
	for i := range credits {
		w.must(asPlatform, "POST", m1+"/wallet/credits", types.Movement{Money: cny("1.00"), Reference: fmt.Sprint(strings.Repeat("r", 40), i)})
	}
	var token types.AccessToken
	w.want(w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "auditor", Account: "eve"}), 201, &token)
	read := func(afterWrite func()) (got *chunkRecorder, aborted bool) {
		got = &chunkRecorder{ResponseRecorder: httptest.NewRecorder(), afterWrite: afterWrite}
		r := httptest.NewRequestWithContext(t.Context(), "GET", "/v1/events?type=WalletCredited", nil)
		r.Header.Set("Authorization", "Bearer "+token.Token)
		defer func() { aborted = recover() == http.ErrAbortHandler }()
		w.server.ServeHTTP(got, r)
		return got, false
	}

	whole, aborted := read(func() {})
	events, writes := bytes.Count(whole.Body.Bytes(), []byte("\n")), len(whole.sizes)
	if aborted || events < credits || whole.Body.Len() < 2*chunk || writes > 2*(whole.Body.Len()/chunk+1) {
		t.Fatalf("%d events in writes of %v bytes, aborted: %t", events, whole.sizes, aborted)
	}
	part, aborted := read(sync.OnceFunc(func() { w.want(w.send(asPlatform, "DELETE", "/v1/tokens/"+token.ID, nil), 204, nil) }))
	if !aborted || part.Body.Len() >= 2*chunk {
		t.Errorf("after a revocation during the first write: writes of %v bytes, aborted: %t", part.sizes, aborted)
	}
}
