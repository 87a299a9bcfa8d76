package console

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
)

const tokensPath = "/platform/tokens"

// tokensHandler issues and revokes the API tokens of programs.
var tokensHandler = handler{
	of: &tokensPage, actions: []string{"issue", "revoke"},
	get:  showTokens,
	post: func(v *visit) (any, error) { return orShow(v, showTokens)(actOnTokens(v)) },
}

type tokensView struct {
	Form   *form
	Tokens []tokenRow
	Pager  *pager
	Roles  []string
	Days   []int // lifetimes to choose from

	Abilities []string
}

type tokenRow struct {
	types.AccessToken
	Value           string  // see roleValue
	Issued, Expires *moment // Expires is nil for a key that lasts until it is revoked
	Can             []string
	Shop            string // the merchant's name
}

func expiryOf(v *visit, t *types.AccessToken) *moment {
	if t.LastsUntilRevoked() {
		return nil
	}
	return v.at(&t.ExpiresAt)
}

func tokenRows(v *visit) (rows []tokenRow, _ *pager, _ error) {
	list, err := v.api.AccessTokens(v.Context())
	tokens, pager := pageOf(v, list.Tokens)
	for _, t := range tokens {
		rows = append(rows, tokenRow{t, roleValue(t.Membership), v.at(&t.IssuedAt), expiryOf(v, &t), strings.Fields(strings.ReplaceAll(t.Abilities, ",", " ")), merchantName(v, t.Merchant)})
	}
	return rows, pager, err
}

func showTokens(v *visit) (any, error) {
	rows, pager, err := tokenRows(v)
	if err != nil {
		return nil, err
	}
	view := &tokensView{Form: v.newForm(), Tokens: rows, Pager: pager, Days: []int{1, 7, 30, 90}, Abilities: access.AbilityNames()}
	for _, r := range []domain.Role{domain.RolePlatform, domain.RoleFinance, domain.RoleAuditor, domain.RoleViewer, domain.RoleOwner, domain.RoleAgent, domain.RoleProcessor} {
		view.Roles = append(view.Roles, string(r))
	}
	return view, nil
}

func actOnTokens(v *visit) (any, error) {
	const back = Root + tokensPath
	if v.action() == "revoke" {
		id := v.PostFormValue("id")
		facts := append([]keyValue{{v.say("tokens.id"), id}}, factsOf(v, roleIn(v.PostFormValue("member")))...)
		list, err := v.api.AccessTokens(v.Context(), client.Leaving(id))
		if err := v.confirm(confirmation{Action: "revoke_token", Facts: facts, Remaining: orUnknown(v, list.Remaining, err), Danger: true}); err != nil {
			return nil, err
		}
		if err := v.api.RevokeToken(v.Context(), id); err != nil {
			return nil, err
		}
		return v.goTo(back)
	}
	m := typedMembership(v)
	if m.Merchant == "" && (m.Role == string(domain.RoleOwner) || m.Role == string(domain.RoleAgent)) {
		return nil, v.wrongField("of", "people.merchant.needed")
	}
	chosen := v.PostForm["can"]
	abilities, err := access.ParseAbilities(domain.Role(m.Role), strings.Join(chosen, ","))
	if err != nil && len(chosen) > 1 && slices.Contains(chosen, access.RecordTopUps) {
		return nil, v.wrongField("can", "tokens.can.alone")
	}
	if err != nil {
		return nil, v.wrongField("role", "tokens.can.role")
	}
	if abilities == "" && v.PostFormValue("days") == "0" {
		return nil, v.wrongField("days", "tokens.lasting.needs")
	}
	days, _ := strconv.ParseUint(v.PostFormValue("days"), 10, 8) // anything else gets the default lifetime, or is rejected as too long
	token, err := v.api.IssueToken(v.Context(), types.AccessTokenIssue{
		Role: m.Role, Merchant: m.Merchant, Account: m.Account, Seconds: int64(days) * int64(24*time.Hour/time.Second), Abilities: string(abilities),
	})
	if err != nil {
		return nil, membershipError(v, m, err)
	}
	v.show(http.StatusOK, "secret", &secretView{Kind: "token", Secret: token.Token, Facts: factsOf(v, token.Membership), Expires: expiryOf(v, &token), Back: back}, nil)
	return answered{}, nil
}
