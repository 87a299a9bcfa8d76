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

// describePolicy types a policy in both formats: as events store it, and as a file has it.
func (all eventSchemas) describePolicy(doc *huma.OpenAPI) {
	t := reflect.TypeFor[domain.Policy]()
	stored, file := all.value(t), all.object(t)
	for _, k := range policy.Keys() {
		if k.Kind() == policy.Amount {
			file.Properties[k.Name] = &huma.Schema{Type: huma.TypeString}
		}
		all["StoredPolicy"].Properties[k.Name].Description, file.Properties[k.Name].Description = k.Meaning, k.Meaning
	}
	file.Properties["name"] = &huma.Schema{Type: huma.TypeString, Description: "The name in the path. Required in YAML"}
	file.Properties["currency"] = &huma.Schema{Type: huma.TypeString, Description: "ISO 4217 code of all amounts"}
	file = all.define("PolicyFile", file)

	all["PolicyVersion"].Properties["policy"] = stored
	body := doc.Paths["/v1/policies/{policy}"].Put.RequestBody.Content
	body["application/json"].Schema = &huma.Schema{Type: huma.TypeObject, AnyOf: []*huma.Schema{stored, file}}
	body["application/yaml"].Schema = file
}
