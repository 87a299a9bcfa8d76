package route

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// commonTag groups the operations that most integrations need. It is their second tag, so that
// generated clients keep each method where it is.
const commonTag = "common"

// commonOperation is an operation with a complete request.
type commonOperation struct{ id, actor, body string }

// commonOperations are in the order of docs/quickstart.md, whose test sends these bodies.
var commonOperations = []commonOperation{
	{"put-merchant", "", `{"profile":{"zone":"Asia/Shanghai","currency":"CNY"},"owner":{"id":"boss","phone":"+8613800138000"}}`},
	{"open-service", "owner", `{"agreement":"1.1"}`},
	{"credit-wallet", "", `{"money":{"amount":"500.00","currency":"CNY"},"reference":"bank-1"}`},
	{"add-agent", "owner", `{"id":"amy","phone":"+8613900139001"}`},
	{"grant-permissions", "owner", `{"permissions":["view","initiate","export"]}`},
	{"set-quota", "owner", `{"per_payout":{"amount":"50.00","currency":"CNY"},"daily_count":20}`},
	{"add-webhook", "", `{"address":"https://shop.example/hooks","types":["PayoutEnded"]}`},
	{"put-order", "", `{"state":"completed","customer_account":"buyer-1775","total":{"amount":"80.00","currency":"CNY"}}`},
	{"request-payout", "agent/amy", `{"order_no":"1001","external":"ticket-1","reason":"shipping","money":{"amount":"12.30","currency":"CNY"}}`},
	{"confirm-payout", "agent/amy", `{"code":"123456"}`},
	{"get-payout", "", ""},
	{"get-wallet", "", ""},
	{"get-quota", "", ""},
	{"list-merchant-events", "", ""},
}

func describeCommonTag() *huma.Tag {
	var ids []string
	for _, c := range commonOperations {
		ids = append(ids, c.id)
	}
	return &huma.Tag{Name: commonTag, Description: "Start here. Most integrations need only these, in this order: " + strings.Join(ids, ", ") + "."}
}

// describeCommon gives a common operation its tag and its example request.
func describeCommon(method, path string, op *huma.Operation) {
	i := slices.IndexFunc(commonOperations, func(c commonOperation) bool { return c.id == op.OperationID })
	if i < 0 {
		return
	}
	c := commonOperations[i]
	path = strings.NewReplacer("{merchant}", "m1", "{agent}", "amy", "{order}", "1001", "{payout}", "${PAYOUT}").Replace(path)
	curl := []string{"curl -X " + method + ` "$URL` + path + `"`, `-H "Authorization: Bearer $TOKEN"`}
	if c.actor != "" {
		curl = append(curl, "-H '"+ActorHeader+": "+c.actor+"'")
	}
	if slices.Contains(KeyRequired, c.id) {
		curl = append(curl, "-H 'Idempotency-Key: "+c.id+"-1'")
	}
	if c.body != "" {
		curl = append(curl, "--json '"+c.body+"'")
		op.RequestBody.Content["application/json"].Example = json.RawMessage(c.body)
	}
	op.Tags = append(slices.Clip(op.Tags), commonTag)
	op.Description = strings.TrimSpace(op.Description + "\n\nWith a platform token:\n\n```sh\n" + strings.Join(curl, " \\\n  ") + "\n```")
}
