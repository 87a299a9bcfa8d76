package api

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

// failingTokens refuse every token with a kind, unless that is "".
type failingTokens struct {
	testTokens
	kind identity.Kind
}

func (f *failingTokens) Verify(ctx context.Context, token string) (identity.Principal, error) {
	if f.kind != "" {
		return identity.Principal{}, &identity.Refusal{Kind: f.kind}
	}
	return f.testTokens.Verify(ctx, token)
}

func TestMetricsOutlastAnOutageOfTheKeys(t *testing.T) {
	t.Parallel()
	roundrobin.Skip(t, "each node is scraped by itself")
	tokens := &failingTokens{}
	w := newWorldWith(t, func(o *Options) { o.Tokens = tokens })
	for i, step := range []struct {
		keys   identity.Kind
		token  string
		status int
	}{
		{identity.Unavailable, asPlatform, 503},
		{"", asPlatform, 200},
		{"", asOwner, 403},
		{identity.Unavailable, asPlatform, 200},
		{identity.Unavailable, asOwner, 503},
		{identity.Revoked, asPlatform, 401},
		{identity.Unavailable, asPlatform, 503},
	} {
		tokens.kind = step.keys
		if got := w.send(step.token, "GET", "/metrics", nil, "Via", "proxy"); got.StatusCode != step.status {
			t.Errorf("step %d: status %d, want %d", i, got.StatusCode, step.status)
		}
	}
}
