package merchants

import (
	"bytes"
	"fmt"
	"mime"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/policy"
)

// readPolicy reads a policy in the format of events, or in that of a policy file, which has a name
// or a currency at its top.
func (s *Handlers) readPolicy(name, contentType string, body []byte) (p domain.Policy, err error) {
	if media, _, _ := mime.ParseMediaType(contentType); strings.HasSuffix(media, "yaml") {
		return readPolicyFile(name, body)
	}
	if !s.router.IsJSON(contentType) {
		return p, route.NewProblem(http.StatusUnsupportedMediaType, "UNSUPPORTED_MEDIA_TYPE", "a policy must be JSON or YAML", "send Content-Type: application/json or application/yaml")
	}
	var document any
	if err := route.StrictJSON(body, &document); err != nil {
		return p, route.BadRequest("body", err.Error())
	}
	keys, ok := document.(map[string]any)
	if !ok {
		return p, route.BadRequest("body", "expected object")
	}
	if keys["name"] == nil && keys["currency"] != nil {
		keys["name"] = name
	}
	if keys["name"] != nil {
		return readPolicyFile(name, route.JSON(keys))
	}
	if err := route.StrictJSON(body, &p); err != nil {
		return p, route.BadRequest("body", err.Error())
	}
	return p, nil
}

// maxEntries is more lines and list items than the largest policy has. Parsing takes most of a
// kilobyte for each.
const maxEntries = 5_000

func readPolicyFile(name string, file []byte) (domain.Policy, error) {
	if bytes.Count(file, []byte(","))+bytes.Count(file, []byte("\n")) > maxEntries {
		return domain.Policy{}, route.BadRequest("body", fmt.Sprintf("expected at most %d lines and list items", maxEntries))
	}
	named, p, mistakes := policy.Parse("policy", file)
	if len(mistakes) > 0 {
		problem := route.NewProblem(http.StatusBadRequest, "INVALID_REQUEST", route.InvalidRequest, "")
		for _, m := range mistakes {
			problem.Errors = append(problem.Errors, types.Mistake{Location: "body", Message: m.String()})
		}
		return p, problem
	}
	if named != name {
		return p, route.BadRequest("body.name", "the file names the policy "+named+", but the path names "+name)
	}
	return p, nil
}
