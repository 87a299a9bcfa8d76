package connection

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/orders/shop"
)

// maxOrderAge limits the setting max_age: an older copy is no better than a daily import.
const maxOrderAge = 24 * time.Hour

var shopKinds = []Kind{{
	Name: "shop", Short: "the shop that is asked for each order",
	Settings: []Setting{
		{Name: "address", Meaning: "URL that returns an order", Required: true, outgoing: true},
		{Name: "secret", Meaning: "signing secret, whsec_…", Required: true, Secret: true},
		{Name: "max_age", Meaning: "how long after its fetch an order is used while the shop is down, such as 15m; default never"},
	},
}}

// ReadShops reads the order sources in a folder; none if there is no such folder.
func ReadShops(folder string) ([]Connection, error) {
	all, err := readFolder(folder, shopKinds, ofMerchants, isClosed)
	for i := 0; err == nil && i < len(all); i++ {
		err = all[i].CheckShopBeside(all[:i])
	}
	return all, err
}

// Serves lists the merchants that the connection is in use for. "" stands for all that have no other.
func (c *Connection) Serves() []string {
	switch {
	case c.Closed:
		return nil
	case len(c.Merchants) == 0:
		return []string{""}
	}
	return c.Merchants
}

// CheckShopBeside reports a merchant that would have two order sources.
func (c *Connection) CheckShopBeside(others []Connection) error {
	for _, other := range others {
		for _, merchant := range c.Serves() {
			if other.Name != c.Name && slices.Contains(other.Serves(), merchant) {
				return fmt.Errorf("the shops %s and %s are both the order source of %s: close one, or list other merchants", other.Name, c.Name, cmp.Or(merchant, "all merchants"))
			}
		}
	}
	return nil
}

// OpenShop opens an order source, without calling it.
func (c *Connection) OpenShop() (*shop.Shop, error) {
	_, v, err := c.values()
	if err != nil {
		return nil, err
	}
	s, err := shop.New(v["address"], v["secret"], c.Client())
	if err != nil {
		return nil, err
	}
	if s.MaxAge, err = time.ParseDuration(cmp.Or(v["max_age"], "0")); err != nil || s.MaxAge < 0 || s.MaxAge > maxOrderAge {
		return nil, errors.New("max_age: expected a duration of at most 24h, such as 15m")
	}
	return s, nil
}
