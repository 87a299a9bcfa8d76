package console

import (
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
)

// checkBooked returns the error of a command that books a reference, or one that says that an earlier entry has
// the reference: the API then repeats that entry's response, and books nothing. A form that is sent twice
// gets the response to its own entry, and has succeeded.
func checkBooked(v *Visit, answer client.Answer[types.Changed], err error) error {
	if err != nil || !answer.Replayed || len(answer.Value.Events) == 0 {
		return err
	}
	own, _ := commandid.Of(nil, domain.MerchantStream(v.Merchant.ID()), answer.Key)
	if answer.Value.Events[0].ID == own.String() {
		return nil
	}
	return v.WrongField("reference", "wallet.booked_before", "day", answer.Value.EffectiveAt.In(v.Zone).Format(time.DateOnly))
}
