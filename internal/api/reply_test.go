package api

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/types"
)

// reply is an answer with its body.
type reply struct {
	*http.Response
	body []byte
}

// send sends a request; body is JSON text, or anything that becomes JSON.
func (w *world) send(token, method, path string, body any, headers ...string) reply {
	w.t.Helper()
	var in io.Reader
	switch b := body.(type) {
	case nil:
	case string:
		in = strings.NewReader(b)
	default:
		text, err := json.Marshal(b)
		if err != nil {
			w.t.Fatal(err)
		}
		in = bytes.NewReader(text)
	}
	r, err := http.NewRequestWithContext(w.t.Context(), method, w.http.URL+path, in)
	if err != nil {
		w.t.Fatal(err)
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	if in != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	return w.done(r)
}

// done sends a request that is made already.
func (w *world) done(r *http.Request) reply {
	w.t.Helper()
	res, err := w.http.Client().Do(r)
	if err != nil {
		w.t.Fatal(err)
	}
	defer res.Body.Close()
	out, err := io.ReadAll(res.Body)
	if err != nil {
		w.t.Fatal(err)
	}
	return reply{res, out}
}

// want fails unless the answer has this status, and decodes its body into v.
func (w *world) want(r reply, status int, v any) reply {
	w.t.Helper()
	if r.StatusCode != status {
		w.t.Fatalf("%s %s answered %d, not %d: %s", r.Request.Method, r.Request.URL.Path, r.StatusCode, status, r.body)
	}
	if v != nil {
		if err := json.Unmarshal(r.body, v); err != nil {
			w.t.Fatalf("%v in %s", err, r.body)
		}
	}
	return r
}

// refusedWith fails unless the answer is a problem with this status and code.
func (w *world) refusedWith(r reply, status int, code string) types.Problem {
	w.t.Helper()
	var p types.Problem
	w.want(r, status, &p)
	if p.Code != code || p.Status != status || r.Header.Get("Content-Type") != "application/problem+json" {
		w.t.Fatalf("the problem is %s (%s)", r.body, r.Header.Get("Content-Type"))
	}
	return p
}
