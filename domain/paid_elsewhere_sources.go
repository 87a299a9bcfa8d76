package domain

import "slices"

// Several uploads may list one compensation that was paid elsewhere. Its record has them all as sources, so that
// undoing one upload leaves what another one, or a person, stands for.

// The sources that are no uploads.
const (
	SourceManual  = "manual"  // a person or a program has made the record by itself
	SourceUnknown = "unknown" // the record's event names none
	SourceMany    = "many"    // stands for the uploads beyond maxSources, so that undoing them leaves the record
)

// maxSources limits a record's size and events, for a shop that uploads its growing table every week.
const maxSources = 8

// PaidElsewhereSourceChanged says that a further upload lists a recorded compensation, or that one of its uploads
// was undone. The record stays.
type PaidElsewhereSourceChanged struct {
	Number   string `json:"number"` // of the record
	OrderNo  string `json:"order_no"`
	Money    Money  `json:"money"`
	External string `json:"external"`          // the caller's own number
	Source   string `json:"source"`            // the upload
	Removed  bool   `json:"removed,omitempty"` // it was undone
}

// AllSources returns what stands for a record, oldest first.
func (e *Elsewhere) AllSources() []string {
	switch {
	case len(e.Sources) > 0:
		return e.Sources
	case e.By.Role == RoleAgent: // who cannot upload
		return []string{SourceManual}
	}
	return []string{SourceUnknown}
}

// stable leaves out the source that the API fills in, so that a repeat also finds a record that was made without one.
func (c RecordPaidElsewhere) stable() Command {
	if c.Source == SourceManual {
		c.Source = ""
	}
	return c
}

func (c RecordPaidElsewhere) addSource(known *OrderPayout) []Event {
	sources, source := known.Elsewhere.AllSources(), c.Source
	isUpload := source != "" && source != SourceManual && source != SourceUnknown
	isLasting := slices.Contains(sources, SourceManual) || slices.Contains(sources, SourceMany)
	if !isUpload || isLasting || slices.Contains(sources, source) {
		return nil
	}
	if len(sources) >= maxSources {
		source = SourceMany
	}
	return []Event{PaidElsewhereSourceChanged{Number: known.Payout, OrderNo: c.OrderNo, Money: c.Money, External: c.External, Source: source}}
}

func (c WithdrawPaidElsewhere) removeSource(known *OrderPayout, currency Currency) []Event {
	if !slices.Contains(known.Elsewhere.AllSources(), c.Source) {
		return nil
	}
	return []Event{PaidElsewhereSourceChanged{
		Number: c.Number, OrderNo: c.OrderNo, Money: Money{known.Amount, currency}, External: known.Elsewhere.External, Source: c.Source, Removed: true,
	}}
}

func (PaidElsewhereSourceChanged) spec() eventSpec {
	return eventSpec{"PaidElsewhereSourceChanged", 1, "", none}
}

func (e PaidElsewhereSourceChanged) apply(m *Merchant, _ Meta) {
	o := m.order(e.OrderNo)
	if entry := o.entry(e.Number); entry != nil && entry.Elsewhere != nil {
		record := *entry.Elsewhere
		record.Sources = slices.DeleteFunc(slices.Clone(record.AllSources()), func(s string) bool { return s == e.Source })
		if !e.Removed {
			record.Sources = append(record.Sources, e.Source)
		}
		o.Payouts = slices.Clone(o.Payouts) // a copy of the order may share them
		o.entry(e.Number).Elsewhere = &record
	}
	if o.Open == 0 {
		m.idle(ColdOrder, e.OrderNo, &o.resident)
	}
}
