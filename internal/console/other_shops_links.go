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

func (l *shopLink) title(*visit) string { return l.heading }

func (s *otherShop) link(address, heading string) *shopLink {
	return &shopLink{Href: withMerchant(address, s.merchant.ID()), Action: s.say("elsewhere.open", "shop", s.shopName()), Role: s.role, heading: heading}
}

// shopOfPayout returns the other shop that has a payout, or nil.
func (v *visit) shopOfPayout(no string) *otherShop {
	if !domain.IsPayoutNo(no) {
		return nil
	}
	for _, shop := range v.otherShops() {
		if _, err := shop.merchant.Payout(v.Context(), no); err == nil {
			return &shop
		}
	}
	return nil
}

// showNotFound leads to the shop that has the page's payout, if there is one.
func (v *visit) showNotFound(err error) {
	shop := v.shopOfPayout(cmp.Or(strings.ToUpper(v.PathValue("payout")), domain.PayoutOfDispute(v.caseID())))
	if shop == nil {
		v.show(http.StatusNotFound, "nothing", nil, err)
		return
	}
	v.show(http.StatusNotFound, "nothing", shop.link(v.URL.EscapedPath(), v.say("elsewhere.payout", "shop", shop.shopName())), nil)
}

// refuseOtherMerchantsForm leads back to the form, if the person works for its shop.
func (v *visit) refuseOtherMerchantsForm() {
	var back any
	name := v.postedMerchant()
	for _, shop := range v.otherShops() {
		if shop.merchant.ID() == v.postedMerchant() {
			back, name = shop.link(v.address(), v.say("nothing.title")), shop.shopName()
		}
	}
	v.show(http.StatusUnprocessableEntity, "nothing", back, v.wrong("problem.merchant", "merchant", name))
}
