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
	post: func(v *visit) (any, error) { return v.orShow(showTokens)(v.actOnTokens()) },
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

func (v *visit) expiryOf(t *types.AccessToken) *moment {
	if t.LastsUntilRevoked() {
		return nil
	}
	return v.at(&t.ExpiresAt)
}

func (v *visit) tokenRows() (rows []tokenRow, _ *pager, _ error) {
	list, err := v.api.AccessTokens(v.Context())
	tokens, pager := pageOf(v, list.Tokens)
	for _, t := range tokens {
		rows = append(rows, tokenRow{t, roleValue(t.Membership), v.at(&t.IssuedAt), v.expiryOf(&t), strings.Fields(strings.ReplaceAll(t.Abilities, ",", " ")), v.merchantName(t.Merchant)})
	}
	return rows, pager, err
}

func showTokens(v *visit) (any, error) {
	rows, pager, err := v.tokenRows()
	if err != nil {
		return nil, err
	}
	view := &tokensView{Form: v.newForm(), Tokens: rows, Pager: pager, Days: []int{1, 7, 30, 90}, Abilities: access.AbilityNames()}
	for _, r := range []domain.Role{domain.RolePlatform, domain.RoleFinance, domain.RoleAuditor, domain.RoleViewer, domain.RoleOwner, domain.RoleAgent, domain.RoleProcessor} {
		view.Roles = append(view.Roles, string(r))
	}
	return view, nil
}

func (v *visit) actOnTokens() (any, error) {
	const back = Root + tokensPath
	if v.action() == "revoke" {
		id := v.PostFormValue("id")
		facts := append([]keyValue{{v.say("tokens.id"), id}}, v.factsOf(roleIn(v.PostFormValue("member")))...)
		list, err := v.api.AccessTokens(v.Context(), client.Leaving(id))
		if err := v.confirm(confirmation{Action: "revoke_token", Facts: facts, Remaining: v.orUnknown(list.Remaining, err), Danger: true}); err != nil {
			return nil, err
		}
		if err := v.api.RevokeToken(v.Context(), id); err != nil {
			return nil, err
		}
		return v.goTo(back)
	}
	m := v.typedMembership()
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
		return nil, v.membershipError(m, err)
	}
	v.show(http.StatusOK, "secret", &secretView{Kind: "token", Secret: token.Token, Facts: v.factsOf(token.Membership), Expires: v.expiryOf(&token), Back: back}, nil)
	return answered{}, nil
}
