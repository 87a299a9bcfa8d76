package domain

import "cmp"

// RecordExport records that personal data is about to be handed out in bulk. The API issues it
// before it sends the data.
type RecordExport struct {
	What   string `json:"what"`             // payouts, person or statement-file
	Format string `json:"format,omitempty"` // such as csv
	Rows   int64  `json:"rows,omitempty"`   // number of records; omitted if the data is not counted in records
	Bytes  int64  `json:"bytes,omitempty"`  // size of the data
	// SHA256 identifies the file, or the chunk of a statement file, should a copy turn up.
	SHA256       string `json:"sha256,omitempty"`
	Pseudonym    string `json:"pseudonym,omitempty"`     // of the person, if the export is about one
	Why          string `json:"why,omitempty"`           // the reason, if one was given
	AllMerchants bool   `json:"all_merchants,omitempty"` // if true, the event is stored in the exports stream
}

// PersonalDataExported records who received personal data in bulk, which data, and how much.
type PersonalDataExported RecordExport

func (c RecordExport) spec() spec {
	s := spec{name: "RecordExport", kind: ordinary}
	if c.AllMerchants {
		s.stream = toExports
	}
	return s
}

func (c RecordExport) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := cmp.Or(
		checkID("what", c.What, MaxReasonBytes),
		checkOptionalID("format", c.Format, MaxReasonBytes),
		checkOptionalID("sha256", c.SHA256, MaxReferenceBytes),
		checkOptionalID("pseudonym", c.Pseudonym, MaxReferenceBytes),
		checkText("why", c.Why, MaxWhyChars),
	); err != nil {
		return nil, err
	}
	if c.Rows < 0 || c.Bytes < 0 {
		return nil, &Invalid{"rows", "rows and bytes must not be negative"}
	}
	switch role := meta.Actor.Role; {
	case !c.AllMerchants:
		if failures := m.only(meta, RoleOwner, RoleAgent, RolePlatform, RoleAuditor, RoleViewer, RoleFinance); failures != nil {
			return refuse(c, "", failures...), nil
		}
	case role != RolePlatform && role != RoleAuditor && role != RoleViewer && role != RoleFinance:
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	return []Event{PersonalDataExported(c)}, nil
}

func (PersonalDataExported) spec() eventSpec { return eventSpec{"PersonalDataExported", 1, "", none} }

func (PersonalDataExported) apply(*Merchant, Meta) {}
