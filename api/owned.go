package api

import (
	"context"
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Owned answers whoever has the ledger's folder, and with it the keys that every token
// rests on: over the folder's own socket, or in the process that has it open. Nobody is
// asked for a token there, and no limit counts. The caller acts as whomever Amends-Actor
// names, the platform if it names nobody, and the ledger alone says what that one may do.
func (s *Server) Owned() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.ServeHTTP(w, r.WithContext(withOwned(r.Context())))
	})
}

type ownedKey struct{}

func withOwned(ctx context.Context) context.Context {
	return context.WithValue(workflow.WithUnlimitedWait(ctx), ownedKey{}, true)
}

// owned tells whether a request came to Owned.
func owned(ctx context.Context) bool { return ctx.Value(ownedKey{}) != nil }

// admitOwner is admit for the folder's owner.
func (s *Server) admitOwner(r *http.Request, entry access.Entry, merchant string) (*call, *problem) {
	if p := readable(r); p != nil {
		return nil, p
	}
	platform := domain.Actor{Role: domain.RolePlatform}
	c := &call{
		principal: identity.Principal{Role: platform.Role}, actor: platform, merchant: merchant, owned: true,
		lang: language(r.Header.Get("Accept-Language")), requestID: r.Header.Get(requestHeader),
	}
	if text := r.Header.Get(actorHeader); text != "" {
		var p *problem
		if c.actor, p = actorIn(text); p != nil {
			return nil, p
		}
	}
	if entry.Command != "" || entry.Scope != access.Merchant {
		return c, nil
	}
	known, err := workflow.Registered(r.Context(), s.o.Ledger, merchant)
	switch {
	case err != nil && r.Method == http.MethodGet: // the views may know what is asked for, and else say why not
	case err != nil:
		return nil, s.failed(r.Context(), c, err)
	case known:
	case listsAll(entry, merchant):
		c.merchant = ""
	case r.Method != http.MethodGet: // orders may be known before their merchant
	default: // there is nobody from whom it is kept
		p := notFound("merchant " + merchant + " not found")
		p.Hint = "amends merchant ls"
		return nil, p
	}
	return c, nil
}

// frankly tells the folder's owner what an error says of itself: the files and hosts in it are
// theirs.
func frankly(p *problem, err error) {
	if invalid, ok := errors.AsType[*domain.Invalid](err); ok {
		p.Code, p.Detail, p.Errors = "INVALID", err.Error(), []types.Mistake{{Location: invalid.Field, Message: invalid.Why}}
		return
	}
	_, told := errors.AsType[*problem](err)
	_, said := errors.AsType[*types.Problem](err)
	if !told && !said {
		p.Detail = err.Error()
	}
}

// everyMerchant stands for all merchants in the path of a list, as long as none is called
// so.
const everyMerchant = "-"

// lists are the operations that tell of all merchants too, each row with whose it is.
var lists = map[string]bool{
	"get-wallet": true, "list-wallet-entries": true, "list-holds": true, "list-arrears": true, "list-payouts": true,
	"list-quotas": true, "list-quota-uses": true, "list-orders": true, "put-orders": true, "seal-statements": true, "get-statistics": true, "list-refusals": true,
	"search-orders": true, "replay-payout": true, "ask-what-if": true, "list-detections": true, "list-disputes": true,
	"find-person": true, "export-person": true, "erase-person": true,
	"create-export": true, "list-exports": true, "get-export": true, "get-export-file": true,
}

// noReference stands for the number of money that has none: nothing but the key then tells it
// from the same money, reported again, so that it is for the folder's owner alone.
const noReference = "-"

func (c *call) reference(text string) string {
	if c.owned && text == noReference {
		return ""
	}
	return text
}

// listsAll tells whether a list is asked for of all merchants.
func listsAll(entry access.Entry, merchant string) bool {
	return merchant == everyMerchant && lists[entry.Operation]
}
