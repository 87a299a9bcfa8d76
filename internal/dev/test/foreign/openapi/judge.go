package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"net/http"
	"strconv"
	"strings"

	"github.com/pb33f/libopenapi"
	"github.com/pb33f/libopenapi-validator/config"
	problems "github.com/pb33f/libopenapi-validator/errors"
	"github.com/pb33f/libopenapi-validator/parameters"
	"github.com/pb33f/libopenapi-validator/requests"
	"github.com/pb33f/libopenapi-validator/responses"
	"github.com/pb33f/libopenapi-validator/schema_validation"
	v3 "github.com/pb33f/libopenapi/datamodel/high/v3"
)

// judge compares requests and answers with the document.
type judge struct {
	gen       *generator // knows the document too
	model     *v3.Document
	params    parameters.ParameterValidator
	requests  requests.RequestBodyValidator
	responses responses.ResponseBodyValidator
	schemas   schema_validation.SchemaValidator
}

// newJudge reads the document, which must itself be what OpenAPI 3.1 allows.
func newJudge(document []byte) (*judge, error) {
	doc, err := libopenapi.NewDocument(document)
	if err != nil {
		return nil, fmt.Errorf("read document: %w", err)
	}
	quiet := config.WithLogger(slog.New(slog.DiscardHandler))
	if ok, found := schema_validation.ValidateOpenAPIDocument(doc, quiet); !ok {
		return nil, fmt.Errorf("the document is not OpenAPI: %w", joined(found))
	}
	model, err := doc.BuildV3Model()
	if err != nil {
		return nil, fmt.Errorf("build model: %w", err)
	}
	m := &model.Model
	return &judge{
		model: m, params: parameters.NewParameterValidator(m, quiet), requests: requests.NewRequestBodyValidator(m, quiet),
		responses: responses.NewResponseBodyValidator(m, quiet), schemas: schema_validation.NewSchemaValidator(quiet),
	}, nil
}

func joined(found []*problems.ValidationError) error {
	var all []error
	for _, f := range found {
		text := f.Message + ": " + f.Reason
		for _, s := range f.SchemaValidationErrors {
			text += "; " + s.FieldPath + " " + s.Reason
		}
		all = append(all, errors.New(text))
	}
	return errors.Join(all...)
}

// withoutNulls is a body without members that are null: the document's description
// says that they count as left out.
func withoutNulls(body string) string {
	var v any
	if json.Unmarshal([]byte(body), &v) != nil {
		return body
	}
	var strip func(any)
	strip = func(v any) {
		object, _ := v.(node)
		for name, member := range object {
			if member == nil {
				delete(object, name)
			}
			strip(member)
		}
		list, _ := v.([]any)
		for _, member := range list {
			strip(member)
		}
	}
	strip(v)
	out, err := json.Marshal(v)
	if err != nil {
		return body
	}
	return string(out)
}

// allows is why the document forbids a request; nil if it does not.
func (j *judge) allows(o operation, a attempt) error {
	item := j.model.Paths.PathItems.GetOrZero(o.path)
	r := a.request.Clone(a.request.Context())
	// The document says that a byte order mark is ignored, as RFC 8259, section 8.1 allows.
	r.Body = io.NopCloser(strings.NewReader(withoutNulls(strings.TrimPrefix(a.body, "\ufeff"))))
	if r.Header.Get("Content-Type") == "" && a.body != "" { // a body that says nothing of itself is read as JSON
		r.Header.Set("Content-Type", "application/json")
	}
	if dry, _ := strconv.ParseBool(r.URL.Query().Get("dry_run")); dry && r.Header.Get("Idempotency-Key") == "" {
		r.Header.Set("Idempotency-Key", "unused") // a dry run needs none, which OpenAPI cannot express
	}
	var all []error
	for _, check := range []func(*http.Request, *v3.PathItem, string) (bool, []*problems.ValidationError){
		j.params.ValidateQueryParamsWithPathItem, j.params.ValidateHeaderParamsWithPathItem,
	} {
		if ok, found := check(r, item, o.path); !ok {
			all = append(all, joined(found))
		}
	}
	body, _ := o.op["requestBody"].(node)
	omitted := a.body == "" && body["required"] != true // so its Content-Type describes nothing
	if body != nil && !omitted && !strings.Contains(r.Header.Get("Content-Type"), "ndjson") {
		if ok, found := j.requests.ValidateRequestBodyWithPathItem(r, item, o.path); !ok {
			all = append(all, joined(found))
		}
	}
	return errors.Join(all...)
}

// answer is what is wrong with an answer; nil for nothing.
func (j *judge) answer(o operation, a attempt, res *http.Response, body []byte) error {
	if res.StatusCode >= http.StatusInternalServerError {
		return fmt.Errorf("a fault")
	}
	item := j.model.Paths.PathItems.GetOrZero(o.path)
	responses, _ := o.op["responses"].(node)
	documented, there := responses[strconv.Itoa(res.StatusCode)].(node)
	if !there {
		return fmt.Errorf("status %d is not documented", res.StatusCode)
	}
	contents, _ := j.gen.resolved(documented)["content"].(node)
	if len(body) == 0 && len(contents) == 0 {
		return nil
	}
	kind, _, err := mime.ParseMediaType(res.Header.Get("Content-Type"))
	if err != nil || contents[kind] == nil {
		return fmt.Errorf("type %q of status %d is not documented", res.Header.Get("Content-Type"), res.StatusCode)
	}
	switch {
	case strings.Contains(kind, "ndjson"):
		declared := contents[kind].(node)["schema"].(node)
		if formats, ok := declared["anyOf"].([]any); ok { // OpenAPI cannot say which one a parameter selects
			if declared = formats[0].(node); a.request.URL.Query().Get("format") == "cloudevents" {
				declared = formats[1].(node)
			}
		}
		ref, _ := declared["$ref"].(string)
		schema := j.model.Components.Schemas.GetOrZero(ref[strings.LastIndex(ref, "/")+1:]).Schema()
		for line := range bytes.Lines(body) {
			if ok, found := j.schemas.ValidateSchemaBytes(schema, line); !ok {
				return fmt.Errorf("line %.200s: %w", line, joined(found))
			}
		}
	case strings.HasSuffix(kind, "json"):
		res.Body = io.NopCloser(bytes.NewReader(body))
		if ok, found := j.responses.ValidateResponseBodyWithPathItem(a.request, res, item, o.path); !ok {
			return joined(found)
		}
	}
	return nil
}
