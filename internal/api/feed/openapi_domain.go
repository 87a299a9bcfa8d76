package feed

import (
	"reflect"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// describeStatuses types the fields of responses that hold a payout's status.
func (all eventSchemas) describeStatuses() {
	status := &huma.Schema{Type: huma.TypeString, Description: "A payout's status. REFUSED is a request that never became a payout"}
	for _, s := range []domain.PayoutState{
		domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized, domain.Submitted, domain.Unknown,
		domain.Paid, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected, domain.Returned, domain.Refused,
	} {
		status.Enum = append(status.Enum, string(s))
	}
	ref := all.define("PayoutStatus", status).Ref
	for _, name := range []string{"Payout", "PayoutReceipt", "BatchRow", "Event", "SampledItem"} {
		fields := all[name].Properties
		fields["status"] = &huma.Schema{Ref: ref, Description: fields["status"].Description}
	}
}

// describePolicy types a policy in its formats: as events store it, as the API has it, and as a file has it.
func (all eventSchemas) describePolicy(doc *huma.OpenAPI) {
	t := reflect.TypeFor[domain.Policy]()
	all.value(t) // defines StoredPolicy
	document, file := all.object(t), all.object(t)
	for _, k := range policy.Keys() {
		if k.Kind() == policy.Amount {
			file.Properties[k.Name] = &huma.Schema{Type: huma.TypeString}
		}
		all["StoredPolicy"].Properties[k.Name].Description = k.Meaning
		file.Properties[k.Name] = orNone(file.Properties[k.Name], k)
		if k.DefaultValue("CNY") != policy.None { // a response omits any other limit that is off
			document.Properties[k.Name] = orNone(document.Properties[k.Name], k)
		}
		file.Properties[k.Name].Description, document.Properties[k.Name].Description = k.Meaning, k.Meaning
	}
	file.Properties["name"] = &huma.Schema{Type: huma.TypeString, Description: "The name in the path. Required in YAML"}
	file.Properties["currency"] = &huma.Schema{Type: huma.TypeString, Description: "ISO 4217 code of all amounts"}
	document, file = all.define("PolicyDocument", document), all.define("PolicyFile", file)

	all["PolicyVersion"].Properties["policy"] = document
	body := doc.Paths["/v1/policies/{policy}"].Put.RequestBody.Content
	body["application/json"].Schema = &huma.Schema{Type: huma.TypeObject, AnyOf: []*huma.Schema{document, file}}
	body["application/yaml"].Schema = file
}

// orNone lets a key's value also be the word that lifts it. False lifts a flag.
func orNone(value *huma.Schema, k policy.Key) *huma.Schema {
	if value.Type != huma.TypeString && k.Kind() != policy.Flag && k.BuiltIn == 0 {
		return &huma.Schema{AnyOf: []*huma.Schema{value, {Type: huma.TypeString, Enum: []any{policy.None}}}}
	}
	return value
}
