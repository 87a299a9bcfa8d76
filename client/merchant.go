package client

import (
	"context"
	"encoding/json"
	"iter"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Merchant is one merchant's part of the API.
type Merchant struct {
	c  *Client
	id string
}

// Merchant names a merchant; nobody is asked yet.
func (c *Client) Merchant(id string) Merchant { return Merchant{c, id} }

// AllMerchants stands for all of them in lists of payouts, wallets, movements and quotas, each
// row of which says whose it is. It is for platforms and auditors.
func (c *Client) AllMerchants() Merchant { return Merchant{c, "-"} }

// ID is the merchant's.
func (m Merchant) ID() string { return m.id }

// call makes a call below the merchant.
func (m Merchant) call(operation, method string, opts []Option, parts ...part) *call {
	path, bad := below(m.id, parts)
	c := newCall(operation, method, path, opts)
	c.err = bad
	return c
}

// part is a part of a path: a fixed one, with its separator, or a text of the caller's
// and what it is.
type part struct {
	fixed string
	what  string // "" of a fixed one
	text  string
}

func fixed(s string) part          { return part{fixed: s} }
func named(what, text string) part { return part{what: what, text: text} }

// below is the path of something of a merchant.
func below(id string, parts []part) (string, error) {
	path, err := segment("the merchant", id)
	path = "/v1/merchants/" + path
	for _, p := range parts {
		if p.what == "" {
			path += p.fixed
			continue
		}
		s, bad := segment(p.what, p.text)
		path += "/" + s
		if err == nil {
			err = bad
		}
	}
	return path, err
}

// page is a call for a page of one of the merchant's lists.
func (m Merchant) page(operation string, p Page, opts []Option, parts ...part) *call {
	path, bad := below(m.id, parts)
	c := p.list(operation, path, opts)
	c.err = bad
	return c
}

// Merchants lists merchants with their balances, by id. It is for platforms and auditors.
func (c *Client) Merchants(ctx context.Context, opts ...Option) iter.Seq2[types.Balance, error] {
	return pages(ctx, func(ctx context.Context, p Page) ([]types.Balance, string, error) {
		out, err := c.MerchantsPage(ctx, p, opts...)
		return out.Merchants, out.Next, err
	})
}

// MerchantsPage is one page of Merchants.
func (c *Client) MerchantsPage(ctx context.Context, p Page, opts ...Option) (types.Merchants, error) {
	return c.FindMerchants(ctx, MerchantFilter{}, p, opts...)
}

// MerchantFilter chooses merchants; the zero value is all of them.
type MerchantFilter struct {
	Search  string // a part of the id or the name
	Service string // none, open, suspended or closed

	Currencies bool // a page also has the currencies of all merchants
}

// FindMerchants is a page of the merchants that a filter chooses.
func (c *Client) FindMerchants(ctx context.Context, f MerchantFilter, p Page, opts ...Option) (types.Merchants, error) {
	out := p.list("list merchants", "/v1/merchants", opts)
	out.set("search", f.Search)
	out.set("service", f.Service)
	if f.Currencies {
		out.set("currencies", "true")
	}
	return ask[types.Merchants](ctx, c, out)
}

// Get is where the merchant stands, by its own stream.
func (m Merchant) Get(ctx context.Context, opts ...Option) (types.Merchant, error) {
	return ask[types.Merchant](ctx, m.c, m.call("get merchant", http.MethodGet, opts))
}

// RegisterOnly states what Put does by default: it never replaces a registered merchant's profile.
func RegisterOnly() Option { return func(c *call) { c.set("register_only", "true") } }

// Put registers the merchant, and needs the platform role. A registration that differs from the stored
// one fails with MERCHANT_EXISTS: use Change.
func (m Merchant) Put(ctx context.Context, put types.MerchantPut, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("put merchant", http.MethodPut, opts).json(put))
}

// Change changes some of the merchant's profile; the rest stays as it is.
func (m Merchant) Change(ctx context.Context, patch types.MerchantPatch, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("change merchant", http.MethodPatch, opts).json(patch))
}

// ChangeOwner gives the merchant another owner, and ends the former one's access. It needs the platform role.
func (m Merchant) ChangeOwner(ctx context.Context, owner types.Operator, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("change owner", http.MethodPut, opts, fixed("/owner")).json(owner))
}

// Invite lets the merchant open the service while the rollout is on.
func (m Merchant) Invite(ctx context.Context, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("invite merchant", http.MethodPut, opts, fixed("/invitation")).json(types.Why{Why: why}))
}

// Suspend suspends the merchant as the platform. The owner cannot lift the suspension.
func (m Merchant) Suspend(ctx context.Context, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("suspend merchant", http.MethodPost, opts, fixed("/suspension")).json(types.Why{Why: why}))
}

// Reinstate lifts the platform's suspension.
func (m Merchant) Reinstate(ctx context.Context, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("reinstate merchant", http.MethodPost, opts, fixed("/reinstatement")).json(types.Why{Why: why}))
}

// Policy is the policy that the merchant's last decision was under; version 0 if there
// was none yet.
func (m Merchant) Policy(ctx context.Context, opts ...Option) (types.PolicyVersion, error) {
	return ask[types.PolicyVersion](ctx, m.c, m.call("get policy", http.MethodGet, opts, fixed("/policy")))
}

// Policy is the latest version of a policy.
func (c *Client) Policy(ctx context.Context, name string, opts ...Option) (types.PolicyVersion, error) {
	return ask[types.PolicyVersion](ctx, c, c.policy("get policy", http.MethodGet, name, opts))
}

// Policies are the latest versions of all policies.
func (c *Client) Policies(ctx context.Context, opts ...Option) (types.Policies, error) {
	return ask[types.Policies](ctx, c, newCall("list policies", http.MethodGet, "/v1/policies", opts))
}

// PolicyVersions are the versions of a policy, the latest first.
func (c *Client) PolicyVersions(ctx context.Context, name string, opts ...Option) (types.Policies, error) {
	out := c.policy("list policy versions", http.MethodGet, name, opts)
	out.path += "/versions"
	return ask[types.Policies](ctx, c, out)
}

// PublishPolicy puts a policy in force, as the next version of its name. A protection that
// it omits gets its default, and the value "none" lifts one.
// p is a JSON object, or the content of a policy file.
func (c *Client) PublishPolicy(ctx context.Context, name string, p types.Policy, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, c, c.policyDocument(name, p, opts))
}

// ForMerchant makes PublishPolicy or CheckPolicy change the limits of one merchant, and of no other.
func ForMerchant(id string) Option { return func(c *call) { c.set("merchant", id) } }

// KeepKeys makes ChangeOwner leave the merchant's API keys valid. Pass it only if the former owner has none of them.
func KeepKeys() Option { return func(c *call) { c.set("keep_keys", "true") } }

// CheckPolicy is PublishPolicy without publishing. The result's Loosened and Notes say what may be a mistake.
func (c *Client) CheckPolicy(ctx context.Context, name string, p types.Policy, opts ...Option) (types.Changed, error) {
	call := c.policyDocument(name, p, opts)
	call.set("dry_run", "true")
	return ask[types.Changed](ctx, c, call)
}

func (c *Client) policyDocument(name string, p types.Policy, opts []Option) *call {
	call := c.policy("publish policy", http.MethodPut, name, opts)
	// Only a file names its policy. Its first character says nothing, since YAML may have braces, or be JSON.
	var file struct{ Name *string }
	if json.Unmarshal(p, &file) == nil && file.Name == nil {
		call.json(p)
	} else {
		call.body, call.media = p, "application/yaml"
	}
	return call
}

func (c *Client) policy(operation, method, name string, opts []Option) *call {
	s, err := segment("the policy", name)
	out := newCall(operation, method, "/v1/policies/"+s, opts)
	out.err = err
	return out
}
