package merchants

import (
	"mime"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/api/route"
)

// policyDocument returns a request's policy, in YAML or JSON, as a document for route.ParsePolicy.
func (s *Handlers) policyDocument(name, contentType string, body []byte) ([]byte, error) {
	if media, _, _ := mime.ParseMediaType(contentType); strings.HasSuffix(media, "yaml") {
		return body, nil
	}
	if !s.router.IsJSON(contentType) {
		return nil, route.NewProblem(http.StatusUnsupportedMediaType, "UNSUPPORTED_MEDIA_TYPE", "a policy must be JSON or YAML", "send Content-Type: application/json or application/yaml")
	}
	return route.PolicyDocument("body", name, body)
}
