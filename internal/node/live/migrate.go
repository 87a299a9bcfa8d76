package live

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/payout/inbox"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// readLegacy adds the rails in the file where earlier releases listed them.
func (p *providers) readLegacy(file string) error {
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var listed []struct {
		Rail      string   `json:"rail"`
		Merchants []string `json:"merchants"`
	}
	if err == nil && len(data) > 0 {
		err = json.Unmarshal(data, &listed)
	}
	if err != nil {
		return fmt.Errorf("read the list of former rails in %s (delete it if they are all in rails/): %w", file, err)
	}
	for _, r := range listed {
		p.addRail(r.Rail, r.Merchants...)
	}
	return nil
}

// readHistory adds the providers that payouts and codes went through. It reads the whole log.
// A payout does not say whom else its rail was for: that is taken from p or the settings, and a
// rail that neither lists counts for everybody.
func (p *providers) readHistory(ctx context.Context, store eventstore.Store, settings *providers) error {
	merchantsOf := map[string][]string{}
	for _, r := range slices.Concat(p.rails, settings.rails) {
		merchantsOf[r.Rail] = append(merchantsOf[r.Rail], r.Merchant)
	}
	used := map[string]bool{}
	return datadir.EachEvent(ctx, store, "", func(merchant string, e domain.Event, _ domain.Meta) error {
		switch e := e.(type) {
		case domain.SMSSent:
			if e.Provider != inbox.Name {
				p.sms = cmp.Or(e.Provider, p.sms)
			}
		case domain.PayoutSubmitted:
			if e.Rail == sandbox.Name {
				break
			}
			if !used[e.Rail] {
				used[e.Rail] = true
				p.addRail(e.Rail, merchantsOf[e.Rail]...)
			}
			if p.rail(merchant) == "" { // it was taken off the rail's list since
				p.addRail(e.Rail, merchant)
			}
		}
		return nil
	}, domain.PayoutSubmitted{}, domain.SMSSent{})
}
