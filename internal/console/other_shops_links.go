package console

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// A browser has one role for all its tabs, so a tab that was left open may be about another shop.

var errOtherMerchantsForm = errors.New("the form is for another merchant")

// shopLink leads to a page of another shop of the person.
type shopLink struct {
	Href, Action string
	Role         string // as in otherShop
	heading      string
}

func (l *shopLink) PageTitle(*Visit) string { return l.heading }

func (s *otherShop) link(address, heading string) *shopLink {
	return &shopLink{Href: WithMerchant(address, s.Merchant.ID()), Action: s.Say("elsewhere.open", "shop", s.ShopName()), Role: s.Role, heading: heading}
}

// ShopOfPayout returns the other shop that has a payout, or nil.
func (v *Visit) ShopOfPayout(no string) *otherShop {
	if !domain.IsPayoutNo(no) {
		return nil
	}
	for _, shop := range v.OtherShops() {
		if _, err := shop.Merchant.Payout(v.Context(), no); err == nil {
			return &shop
		}
	}
	return nil
}

// showNotFound leads to the shop that has the page's payout, if there is one.
func (v *Visit) showNotFound(err error) {
	shop := v.ShopOfPayout(cmp.Or(strings.ToUpper(v.PathValue("payout")), domain.PayoutOfDispute(v.CaseID())))
	if shop == nil {
		v.Show(http.StatusNotFound, "nothing", nil, err)
		return
	}
	v.Show(http.StatusNotFound, "nothing", shop.link(v.URL.EscapedPath(), v.Say("elsewhere.payout", "shop", shop.ShopName())), nil)
}

// refuseOtherMerchantsForm leads back to the form, if the person works for its shop.
func (v *Visit) refuseOtherMerchantsForm() {
	var back any
	name := v.postedMerchant()
	for _, shop := range v.OtherShops() {
		if shop.Merchant.ID() == v.postedMerchant() {
			back, name = shop.link(v.Address(), v.Say("nothing.title")), shop.ShopName()
		}
	}
	v.Show(http.StatusUnprocessableEntity, "nothing", back, v.Wrong("problem.merchant", "merchant", name))
}
