package telemetry

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"maps"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// The names of the cursors that hold the outages and their evidence.
const (
	OutagesCursor = "provider-outages"
	SMSTestCursor = "provider-sms-test"
	WorkedCursor  = "provider-successes"
)

// smsKey is the name of no rail.
const smsKey = ""

// Files are where outages and the evidence of their end are stored.
type Files struct {
	Own     follow.Keeper // this node's outages
	SMSTest follow.Keeper // see NoteSMSTest
}

type storedOutages struct {
	Rails map[string]*railState `json:"rails,omitempty"`
	SMS   streak                `json:"sms,omitzero"`
}

// durable leaves out the failures that are no outage yet, so that a flaky rail causes no writes.
func (s *railState) durable() railState {
	return railState{
		Orders: s.Orders.durable(), Queries: s.Queries.durable(), Probes: s.Probes.durable(),
		ProbeRefused: s.ProbeRefused, PayoutRefused: s.PayoutRefused,
	}
}

// durable does not change while an outage lasts.
func (s *streak) durable() streak {
	if !s.failing() {
		return streak{}
	}
	return streak{Count: outageAfter}
}

// Restore reads the outages of the previous process, and stores changes from now on. Call it
// before any provider is observed.
func (o *Outages) Restore(files Files) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.files, o.started = files, time.Now()
	data, err := files.Own.Load()
	var stored storedOutages
	if err == nil && len(data) > 0 {
		err = json.Unmarshal(data, &stored)
	}
	if err != nil {
		slog.Warn("conditions: cannot read the providers' outages", "error", err)
		return
	}
	maps.DeleteFunc(stored.Rails, func(_ string, s *railState) bool { return s == nil })
	o.rails, o.sms = stored.Rails, stored.SMS
	if o.sms.Last.After(o.started) { // the clock went back
		o.sms.Last = o.started
	}
	o.saved = o.encode()
}

func (o *Outages) encode() []byte {
	stored := storedOutages{Rails: map[string]*railState{}}
	for name, s := range o.rails {
		simulated := name == sandbox.Name // nothing would end its outage after going live
		if kept := s.durable(); kept != (railState{}) && !simulated {
			stored.Rails[name] = &kept
		}
	}
	if o.sms.failing() {
		stored.SMS = o.sms
	}
	data, _ := json.Marshal(stored) // it has only strings, numbers and times
	return data
}

// save needs o.mu. Run repeats one that fails.
func (o *Outages) save() {
	if o.files.Own == nil {
		return
	}
	data := o.encode()
	if bytes.Equal(data, o.saved) {
		return
	}
	if err := o.files.Own.Save(data); err != nil {
		slog.Debug("conditions: cannot save the providers' outages; retrying", "error", err)
		return
	}
	o.saved = data
}

// NoteSMSTest records that the provider accepted a test SMS, which ends its outage. It is a file,
// because the command line sends its own.
func NoteSMSTest(file follow.Keeper) {
	if err := file.Save([]byte(time.Now().UTC().Format(time.RFC3339Nano))); err != nil {
		slog.Warn("conditions: cannot record the test SMS", "error", err)
	}
}

// lastSMSTest is the zero time if none can be read.
func (f Files) lastSMSTest() time.Time {
	if f.SMSTest == nil {
		return time.Time{}
	}
	text, _ := f.SMSTest.Load()
	at, _ := time.Parse(time.RFC3339Nano, string(text))
	return at
}

// follows reports whether a success came after a failure. One that a fast clock dated proves nothing.
func follows(success, failure time.Time) bool {
	return success.After(failure) && time.Until(success) < time.Minute
}

// noteWorked needs o.mu.
func (o *Outages) noteWorked(key string) {
	if o.worked == nil {
		o.worked = map[string]time.Time{}
	}
	o.worked[key] = time.Now()
}

// ShareSuccesses names the record that a cluster's nodes share. Call it before Run.
func (o *Outages) ShareSuccesses(record follow.Keeper) { o.shared = record }

// exchangeSuccesses lets other nodes' payments and codes end the outages of a node that has lost its
// work to them. If two nodes write at once, the next exchange adds what was lost.
func (o *Outages) exchangeSuccesses() error {
	data, err := o.shared.Load()
	if err != nil {
		return err
	}
	var worked map[string]time.Time
	if json.Unmarshal(data, &worked) != nil || worked == nil {
		worked = map[string]time.Time{}
	}
	if !o.mergeSuccesses(worked) {
		return nil
	}
	data, _ = json.Marshal(worked)
	return o.shared.Save(data)
}

// mergeSuccesses applies those of the cluster, and reports whether it has added this node's.
func (o *Outages) mergeSuccesses(worked map[string]time.Time) (added bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.idle(&o.sms) && follows(worked[smsKey], o.sms.Last) {
		o.endSMS()
	}
	for name, s := range o.rails {
		if s.PayoutRefused != nil && follows(worked[name], s.PayoutRefused.At) {
			s.PayoutRefused = nil
		}
	}
	for key, at := range o.worked {
		if !follows(worked[key], at.Add(-time.Nanosecond)) {
			worked[key], added = at, true
		}
	}
	return added
}
