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

const TokensPath = "/platform/tokens"

// tokensHandler issues and revokes the API tokens of programs.
var tokensHandler = Handler{
	Of: &TokensPage, Actions: []string{"issue", "revoke"},
	Get:  showTokens,
	Post: func(v *Visit) (any, error) { return OrShow(v, showTokens)(actOnTokens(v)) },
}

type tokensView struct {
	Form   *Form
	Tokens []tokenRow
	Pager  *Pager
	Roles  []string
	Days   []int // lifetimes to choose from

	Abilities []string
}

type tokenRow struct {
	types.AccessToken
	Value           string  // see roleValue
	Issued, Expires *Moment // Expires is nil for a key that lasts until it is revoked
	Can             []string
	Shop            string // the merchant's name
}

func expiryOf(v *Visit, t *types.AccessToken) *Moment {
	if t.LastsUntilRevoked() {
		return nil
	}
	return v.At(&t.ExpiresAt)
}

func tokenRows(v *Visit) (rows []tokenRow, _ *Pager, _ error) {
	list, err := v.API.AccessTokens(v.Context())
	tokens, pager := PageOf(v, list.Tokens)
	for _, t := range tokens {
		rows = append(rows, tokenRow{t, RoleValue(t.Membership), v.At(&t.IssuedAt), expiryOf(v, &t), strings.Fields(strings.ReplaceAll(t.Abilities, ",", " ")), MerchantName(v, t.Merchant)})
	}
	return rows, pager, err
}

func showTokens(v *Visit) (any, error) {
	rows, pager, err := tokenRows(v)
	if err != nil {
		return nil, err
	}
	view := &tokensView{Form: v.NewForm(), Tokens: rows, Pager: pager, Days: []int{1, 7, 30, 90}, Abilities: access.AbilityNames()}
	for _, r := range []domain.Role{domain.RolePlatform, domain.RoleFinance, domain.RoleAuditor, domain.RoleViewer, domain.RoleOwner, domain.RoleAgent, domain.RoleProcessor} {
		view.Roles = append(view.Roles, string(r))
	}
	return view, nil
}

func actOnTokens(v *Visit) (any, error) {
	const back = Root + TokensPath
	if v.Action() == "revoke" {
		id := v.PostFormValue("id")
		facts := append([]KeyValue{{Key: v.Say("tokens.id"), Value: id}}, FactsOf(v, RoleIn(v.PostFormValue("member")))...)
		list, err := v.API.AccessTokens(v.Context(), client.Leaving(id))
		if err := v.Confirm(Confirmation{Action: "revoke_token", Facts: facts, Remaining: OrUnknown(v, list.Remaining, err), Danger: true}); err != nil {
			return nil, err
		}
		if err := v.API.RevokeToken(v.Context(), id); err != nil {
			return nil, err
		}
		return v.GoTo(back)
	}
	m := typedMembership(v)
	if m.Merchant == "" && (m.Role == string(domain.RoleOwner) || m.Role == string(domain.RoleAgent)) {
		return nil, v.WrongField("of", "people.merchant.needed")
	}
	chosen := v.PostForm["can"]
	abilities, err := access.ParseAbilities(domain.Role(m.Role), strings.Join(chosen, ","))
	if err != nil && len(chosen) > 1 && slices.Contains(chosen, access.RecordTopUps) {
		return nil, v.WrongField("can", "tokens.can.alone")
	}
	if err != nil {
		return nil, v.WrongField("role", "tokens.can.role")
	}
	if abilities == "" && v.PostFormValue("days") == "0" {
		return nil, v.WrongField("days", "tokens.lasting.needs")
	}
	days, _ := strconv.ParseUint(v.PostFormValue("days"), 10, 8) // anything else gets the default lifetime, or is rejected as too long
	token, err := v.API.IssueToken(v.Context(), types.AccessTokenIssue{
		Role: m.Role, Merchant: m.Merchant, Account: m.Account, Seconds: int64(days) * int64(24*time.Hour/time.Second), Abilities: string(abilities),
	})
	if err != nil {
		return nil, membershipError(v, m, err)
	}
	v.Show(http.StatusOK, "secret", &SecretView{Kind: "token", Secret: token.Token, Facts: FactsOf(v, token.Membership), Expires: expiryOf(v, &token), Back: back}, nil)
	return Answered{}, nil
}
