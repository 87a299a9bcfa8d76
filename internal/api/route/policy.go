package route

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// PolicyFile is what mistakes call a request's policy.
const PolicyFile = "policy"

// maxPolicyEntries is more lines and list items than the largest policy has. Parsing takes most of a
// kilobyte for each.
const maxPolicyEntries = 5_000

// PolicyDocument turns a policy in JSON into a document. place is where the request has it.
func PolicyDocument(place, name string, text []byte) ([]byte, error) {
	if p := AnyShape.Check(text); p != nil {
		return nil, BadRequest(place, p.Errors[0].Message)
	}
	var values map[string]json.RawMessage
	if err := decodeChecked(text, &values); err != nil || values == nil {
		return nil, BadRequest(place, "expected object")
	}
	document, err := policy.DocumentOf(name, values)
	if err != nil {
		return nil, BadRequest(place, err.Error())
	}
	return document, nil
}

// ParsePolicy is policy.Parse for a request.
func ParsePolicy(place string, document []byte) (name string, p domain.Policy, _ error) {
	if bytes.Count(document, []byte(","))+bytes.Count(document, []byte("\n")) > maxPolicyEntries {
		return "", p, BadRequest(place, fmt.Sprintf("expected at most %d lines and list items", maxPolicyEntries))
	}
	name, p, mistakes := policy.Parse(PolicyFile, document)
	return name, p, PolicyProblem(place, mistakes)
}

// PolicyProblem is the response to a policy's mistakes; nil without any.
func PolicyProblem(place string, mistakes []policy.Mistake) error {
	if len(mistakes) == 0 {
		return nil
	}
	problem := NewProblem(http.StatusBadRequest, "INVALID_REQUEST", InvalidRequest, "")
	for _, m := range mistakes {
		problem.Errors = append(problem.Errors, types.Mistake{Location: place, Message: m.String()})
	}
	return problem
}
