package domain

import (
	"cmp"
	"strings"
)

// CloseBreak closes a break with an explanation. It changes no balance; corrections are
// separate commands (RecordReturned, AdjustWallet, …).
type CloseBreak struct {
	Break      string `json:"break"`
	Resolution string `json:"resolution"`
	Note       string `json:"note,omitempty"`
}

// BreakClosed records that a break was closed, usually by CloseBreak. It is also recorded
// when a later statement contains the missing line or shows the return of a duplicate
// payment.
type BreakClosed struct {
	Payout     string `json:"payout_no,omitempty"`
	Break      string `json:"break"`
	Resolution string `json:"resolution"`
	Note       string `json:"note,omitempty"`
	// Said is what the line of that return says, in events from before ReturnNoted.
	Said string `json:"said,omitempty"`
}

// Resolutions of a break that have a name here; the list is open.
const (
	ResolvedMatchedLater  = "matched_later"  // a later statement agrees
	ResolvedRailCorrected = "rail_corrected" // the rail was wrong, and says so
	ResolvedOurError      = "our_error"      // our book was wrong, and is put right
	ResolvedWrittenOff    = "written_off"    // somebody bears it
)

// ResolvedAdjusted is the resolution of a break that AdjustWallet settled.
const ResolvedAdjusted = "adjusted"

// Resolutions lists those that a person chooses from.
var Resolutions = []string{ResolvedMatchedLater, ResolvedRailCorrected, ResolvedOurError, ResolvedWrittenOff}

func (CloseBreak) spec() spec { return spec{name: "CloseBreak", kind: ordinary} }

func (c CloseBreak) needsMore(m *Merchant) (keys []ColdKey) {
	if no := m.Breaks[c.Break].Payout; no != "" && m.findPayout(no) == nil {
		keys = []ColdKey{{ColdPayout, no}}
	}
	return keys
}

func (c CloseBreak) check() error {
	return cmp.Or(checkID("break", c.Break, MaxReferenceBytes), checkID("resolution", c.Resolution, MaxReasonBytes), checkText("note", c.Note, MaxWhyChars))
}

func (c CloseBreak) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform, RoleFinance); failures != nil {
		return refuse(c, "", failures...), nil
	}
	b, open := m.Breaks[c.Break]
	if !open {
		return refuse(c, "", Failure{Rule: RuleBreakMissing, Name: c.Break}), nil
	}
	return []Event{BreakClosed{Payout: b.Payout, Break: c.Break, Resolution: c.Resolution, Note: c.Note}}, nil
}

// maxExplained bounds the lines that are known although they name no payout of ours: an account
// has other business too, and a month's statement repeats that of each day.
const maxExplained = 2_000

func (e BreakClosed) spec() eventSpec { return eventSpec{"BreakClosed", 1, e.Payout, none} }

func (e BreakClosed) apply(m *Merchant, _ Meta) {
	b, withdrawn := m.Breaks[e.Break], e.Resolution == ResolvedWithdrawn
	if p := m.findPayout(e.Payout); p != nil && withdrawn {
		_, said, _ := strings.Cut(b.Line, " ")
		p.forget(said)
	}
	if said := b.Said; said != "" && !withdrawn {
		m.Explained = append(m.Explained, said)
		m.Explained = m.Explained[max(0, len(m.Explained)-maxExplained):]
	}
	if p := m.findPayout(e.Payout); p != nil && b.Kind == BreakDuplicateLine {
		m.closeDuplicate(p, e.Break, e.Resolution)
		if withdrawn && b.Opened != nil && b.Opened.Reopens != "" { // its settlement had kept it from the withdrawal
			m.withdrawDuplicate(p, e.Break)
		}
	}
	if p := m.findPayout(e.Payout); p != nil && e.Resolution == ResolvedMatchedLater && !b.Booked {
		p.matchRecovery(b)
		m.touch(p)
	}
	unfounded := withdrawn || e.Resolution == ResolvedRailCorrected
	if p := m.findPayout(e.Payout); p != nil && unfounded && b.Opened.showsReturn() && p.State == Paid && p.Delivery == DeliveryCredited {
		m.noteDelivery(p, "")
	}
	delete(m.Breaks, e.Break)
	if p := m.findPayout(e.Payout); p != nil && e.Said != "" {
		m.hear(p, LineReturned, e.Said)
		railID := strings.TrimSuffix(strings.TrimPrefix(e.Said, BreakDuplicateLine+" "+LineReturned+" "), " "+p.Money.String())
		p.addTransfer(Transfer{Return: true, Channel: byStatement, RailID: railID})
	}
}
