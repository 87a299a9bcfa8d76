package replay

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Moment is a merchant as of an instant.
type Moment struct {
	Merchant  string            `json:"merchant"`
	At        time.Time         `json:"at"`
	Revision  int64             `json:"revision"` // of the last event until then; -1: there was none
	Service   string            `json:"service"`
	Profile   domain.Profile    `json:"profile"`
	Policy    string            `json:"policy,omitempty"` // name and version
	Limits    *domain.Policy    `json:"limits,omitempty"`
	Agreement string            `json:"agreement,omitempty"`
	Exemption string            `json:"sms_exemption,omitempty"` // the owner's, as far as the policy allows it
	Wallet    Wallet            `json:"wallet"`
	Day       Used              `json:"day"` // all accounts
	Accounts  []MomentAccount   `json:"accounts"`
	Open      int               `json:"open_payouts"`
	Payouts   []MomentPayout    `json:"payouts"` // that were open; MaxMomentPayouts at the most
	Findings  map[string]string `json:"findings,omitempty"`

	Cover *domain.CoverLimit `json:"sms_cover,omitempty"` // what one code covers, as far as the policy allows it
}

// MaxMomentPayouts bounds the open payouts that a Moment names, the latest first.
const MaxMomentPayouts = 500

// MomentAccount is what an account was allowed, and what it had used.
type MomentAccount struct {
	Account
	Used Use `json:"used"`
}

// MomentPayout is a payout that was open.
type MomentPayout struct {
	Payout      string             `json:"payout_no"`
	State       domain.PayoutState `json:"state"`
	Amount      string             `json:"amount"`
	Order       string             `json:"order_no,omitempty"`
	By          string             `json:"by"`
	RequestedAt time.Time          `json:"requested_at"`
	Deadline    time.Time          `json:"deadline,omitzero"`
}

// MomentOf describes a state at an instant that is not before its last event. zone is the
// merchant's. The limits are those of m.Adopted, which a newer version replaces only at the next command.
func MomentOf(m *domain.Merchant, at time.Time, zone *time.Location) Moment {
	c := m.Profile.Currency
	money := func(minor int64) string { return domain.Money{Minor: minor, Currency: c}.Amount() }
	day := at.In(zone).Format(time.DateOnly)
	used := func(u domain.Use, period string) Used {
		if period > u.Period {
			u = domain.Use{Period: period}
		}
		return Used{u.Period, money(u.Amount), u.Count}
	}
	w := &m.Wallet
	out := Moment{
		Merchant: m.ID, At: at.UTC(), Revision: m.Rev, Service: cmp.Or(string(m.Service), "none"), Profile: m.Profile, Agreement: m.Agreement.Version,
		Wallet: Wallet{money(w.Available), money(w.Held), money(w.Paid), money(w.Returned), money(w.Owed), money(m.Arrears)},
		Day:    used(m.MerchantDay, day), Open: m.OpenPayouts, Accounts: []MomentAccount{}, Payouts: []MomentPayout{},
	}
	if m.Adopted.Version > 0 {
		out.Policy, out.Limits = m.Adopted.Name+" "+strconv.Itoa(m.Adopted.Version), &m.Adopted.Policy
	}
	if allowed := m.Adopted.Policy.SMSExemptMax; allowed != nil && min(m.Exemption.Minor, allowed.Minor) > 0 {
		out.Exemption = money(min(m.Exemption.Minor, allowed.Minor))
	}
	if cover := m.SMSCover(); cover.Total.Minor > 0 {
		out.Cover = &cover
	}
	account := func(a *domain.Account, owner bool) {
		if a.ID != "" && !a.Removed {
			out.Accounts = append(out.Accounts, MomentAccount{
				Account{a.ID, owner, a.Permissions, a.Quota}, Use{used(a.Day, day), used(a.Month, day[:len("2006-01")]), used(a.ExemptDay, day)},
			})
		}
	}
	account(&m.Owner, true)
	for _, id := range slices.Sorted(maps.Keys(m.Agents)) {
		account(m.Agents[id], false)
	}
	for _, p := range m.Payouts {
		if p.IsOpen() {
			out.Payouts = append(out.Payouts, MomentPayout{p.No, p.State, p.Money.Amount(), p.Order, p.By.String(), p.RequestedAt, p.Deadline})
		}
	}
	slices.SortFunc(out.Payouts, func(a, b MomentPayout) int {
		return cmp.Or(b.RequestedAt.Compare(a.RequestedAt), cmp.Compare(a.Payout, b.Payout))
	})
	out.Payouts = out.Payouts[:min(len(out.Payouts), MaxMomentPayouts)]
	for id, f := range m.Findings {
		if out.Findings == nil {
			out.Findings = map[string]string{}
		}
		out.Findings[id] = f.About + ": " + f.Why
	}
	return out
}

// Change is one thing that differs between two moments; "" where it was not there.
type Change struct {
	What   string `json:"what"` // its place in Moment, such as wallet.available
	Before string `json:"before"`
	After  string `json:"after"`
}

// Changes is what differs between two moments of a merchant, in order of what it is.
func Changes(before, after *Moment) ([]Change, error) {
	a, err := leaves(before)
	if err != nil {
		return nil, err
	}
	b, err := leaves(after)
	if err != nil {
		return nil, err
	}
	all := []Change{}
	for what, value := range a {
		if other := b[what]; other != value {
			all = append(all, Change{what, value, other})
		}
	}
	for what, value := range b {
		if _, ok := a[what]; !ok {
			all = append(all, Change{What: what, After: value})
		}
	}
	slices.SortFunc(all, func(a, b Change) int { return cmp.Compare(a.What, b.What) })
	return all, nil
}

// leaves are the values of a moment by their place. Members of lists stand under their
// name, so that one that comes or goes moves no other.
func leaves(m *Moment) (map[string]string, error) {
	text, err := json.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("compare states: %w", err)
	}
	var v map[string]any
	if err := json.Unmarshal(text, &v); err != nil {
		return nil, fmt.Errorf("compare states: %w", err)
	}
	delete(v, "at")
	delete(v, "revision")
	delete(v, "merchant")
	out := map[string]string{}
	spread(out, "", v)
	return out, nil
}

func spread(out map[string]string, place string, v any) {
	below := func(name string) string { return strings.TrimPrefix(place+"."+name, ".") }
	switch v := v.(type) {
	case map[string]any:
		if amount, ok := v["amount"].(string); ok && v["currency"] != nil {
			out[place] = fmt.Sprint(v["currency"], " ", amount)
			return
		}
		for name, value := range v {
			if name != "id" && name != "payout_no" && name != "period" { // its place, or the time, says it
				spread(out, below(name), value)
			}
		}
	case nil:
	case []any:
		var words []string
		for i, value := range v {
			if member, ok := value.(map[string]any); ok {
				name, ok := member["id"].(string)
				if !ok {
					name, ok = member["payout_no"].(string)
				}
				if !ok {
					name = strconv.Itoa(i)
				}
				spread(out, below(name), member)
				continue
			}
			words = append(words, fmt.Sprint(value))
		}
		if len(words) > 0 {
			out[place] = strings.Join(words, ", ")
		}
	default:
		out[place] = fmt.Sprint(v)
	}
}
