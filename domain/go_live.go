package domain

// GoLive records that live providers have replaced the sandbox rail or the demo inbox. A
// node issues it when it has a live provider that is not yet in the log. It cannot be
// undone.
type GoLive struct {
	Rails       []RailWentLive `json:"rails,omitempty"`
	SMSProvider string         `json:"sms_provider,omitempty"`
}

// RailWentLive records that a live rail pays for one merchant or for all. The sandbox
// never pays for them again. It is stored in the live stream.
type RailWentLive struct {
	Rail     string `json:"rail"`
	Merchant string `json:"merchant,omitempty"` // omitted if it applies to all merchants
	// EndsSandbox says that their earlier payouts were tests, or imported. It is absent in older events.
	EndsSandbox bool `json:"ends_sandbox,omitempty"`
}

// SMSWentLive records that a live provider sends verification codes. They never go to the
// demo inbox again. It is stored in the live stream.
type SMSWentLive struct {
	Provider string `json:"provider"`
}

// SandboxReplaced records that this log took the place of a sandbox's, with only its set-up. Events
// that a consumer received from the sandbox after last_common_position are not part of the ledger.
// It is stored in the live stream.
type SandboxReplaced struct {
	Ledger      string `json:"ledger"`                // ID of the live log, as in its checkpoints
	Epoch       string `json:"epoch"`                 // random ID of the live log's first epoch
	Common      int64  `json:"last_common_position"`  // the two logs are the same up to here
	CommonEvent string `json:"last_common_event"`     // ID of the event at that position
	SandboxEnd  int64  `json:"last_sandbox_position"` // where the sandbox's log ended
	// StrictBackup is only in older events, where it turned backup.strict on.
	StrictBackup bool `json:"strict_backup,omitempty"`
}

func (GoLive) spec() spec { return spec{name: "GoLive", kind: ordinary, stream: toLive} }

// decide needs no state: an event that two nodes both record means the same as one.
func (c GoLive) decide(_ *Merchant, meta Meta) ([]Event, error) {
	if len(c.Rails) == 0 && c.SMSProvider == "" {
		return nil, &Invalid{"rails", "specify at least one rail, or an sms_provider"}
	}
	if err := checkOptionalID("sms_provider", c.SMSProvider, MaxReferenceBytes); err != nil {
		return nil, err
	}
	var events []Event
	if c.SMSProvider != "" {
		events = append(events, SMSWentLive{Provider: c.SMSProvider})
	}
	for _, r := range c.Rails {
		if err := checkID("rail", r.Rail, MaxReferenceBytes); err != nil {
			return nil, err
		}
		events = append(events, RailWentLive{Rail: r.Rail, Merchant: r.Merchant, EndsSandbox: r.EndsSandbox})
	}
	if meta.Actor.Role != RolePlatform {
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	return events, nil
}

func (RailWentLive) spec() eventSpec { return eventSpec{"RailWentLive", 1, "", none} }
func (SMSWentLive) spec() eventSpec  { return eventSpec{"SMSWentLive", 1, "", none} }

func (RailWentLive) apply(*Merchant, Meta) {}

func (SMSWentLive) apply(*Merchant, Meta) {}

func (SandboxReplaced) spec() eventSpec { return eventSpec{"SandboxReplaced", 1, "", none} }

func (SandboxReplaced) apply(*Merchant, Meta) {}
