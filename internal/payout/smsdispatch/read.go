package smsdispatch

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

var (
	typeAdopted    = domain.TypeName(domain.PolicyAdopted{})
	typeMoved      = domain.TypeName(domain.MerchantProfileChanged{})
	typeRequested  = domain.TypeName(domain.PayoutRequested{})
	typeIssued     = domain.TypeName(domain.SMSChallengeIssued{})
	typeSent       = domain.TypeName(domain.SMSSent{})
	typeSendFailed = domain.TypeName(domain.SMSSendFailed{})
	typeConfirmed  = domain.TypeName(domain.SMSConfirmed{})
	typeLocked     = domain.TypeName(domain.SMSChallengeLocked{})

	// closing are the types after which no code is to be sent.
	closing = append(domain.EffectStop.Types(), typeConfirmed, typeLocked)
	// followed are the types that Read knows.
	followed = slices.Concat(closing, []string{typeAdopted, typeMoved, typeRequested, typeIssued, typeSent, typeSendFailed})
)

// request is the event of a request, as it is stored.
type request struct {
	stream   string
	revision int64
	version  int
	data     []byte
	read     time.Time
}

// Read implements follow.Handler: the open work of a payout is its last challenge.
// Whole events are decoded in Handle, by many workers, and not here, by one.
func (d *Dispatcher) Read(e *eventstore.Recorded) (follow.Change, error) {
	switch e.Type {
	case typeAdopted, typeMoved:
		if merchant, ok := domain.MerchantOfStream(e.Stream); ok {
			d.limits.forget(merchant)
		}
	case typeRequested:
		// Should a code be needed, its challenge is the next event of the same
		// write; otherwise the next request takes this one's place.
		d.last = &request{e.Stream, e.Revision, e.Version, bytes.Clone(e.Data), time.Now()}
	case typeIssued:
		a, err := readAbout(e)
		if a.First != "" { // the first payout's event sends the code; one of before is void
			return follow.Change{Op: follow.Close, Key: a.Payout}, err
		}
		c := follow.Change{Op: follow.Open, Key: a.Payout, Tag: reference(a.Challenge, a.Send)}
		if d.last != nil && d.last.stream == e.Stream && d.last.revision == e.Revision-1 {
			c.Memo = d.last
		}
		return c, err
	case typeSent, typeSendFailed:
		a, err := readAbout(e)
		return follow.Change{Op: follow.Close, Key: a.Payout, Tag: reference(a.Challenge, a.Send)}, err
	}
	if slices.Contains(closing, e.Type) {
		payout, err := domain.PayoutOf(e.Data)
		return follow.Change{Op: follow.Close, Key: payout}, err
	}
	return follow.Change{}, nil
}

// about is which code an event is about. The names of members keep their meaning
// for ever, so this reads later versions of an event as well.
type about struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Send      int    `json:"send"`
	First     string `json:"first_payout_no"` // of those that share the code; "": this one
}

func readAbout(e *eventstore.Recorded) (a about, err error) {
	if err = json.Unmarshal(e.Data, &a); err == nil && a.Payout == "" {
		err = errNoPayout
	}
	return a, err
}

var errNoPayout = errors.New("the event has no payout number")
