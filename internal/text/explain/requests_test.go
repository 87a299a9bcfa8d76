package explain

import (
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/domain"
)

func TestEveryCommandHasARequestOfTheAPI(t *testing.T) {
	type schema struct {
		Ref        string `yaml:"$ref"`
		Properties map[string]any
	}
	var api struct {
		Components struct{ Schemas map[string]schema }
		Paths      map[string]map[string]struct {
			Body struct {
				Content map[string]struct{ Schema schema }
			} `yaml:"requestBody"`
		}
	}
	file, err := os.ReadFile("../../../docs/reference/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(file, &api); err != nil {
		t.Fatal(err)
	}
	placeholder, field := regexp.MustCompile(`[A-Z]+`), regexp.MustCompile(`(?:\(|, )([a-z_]+)`)
	for name := range commands {
		request := in(English).command(name, domain.Failure{}, Context{HTTP: true})
		method, rest, _ := strings.Cut(request, " ")
		route, fields, _ := strings.Cut(rest, " ")
		operation, ok := api.Paths[strings.ToLower(placeholder.ReplaceAllString(route, "{$0}"))][strings.ToLower(method)]
		if !ok {
			t.Errorf("%s: the API has no %q", name, request)
		}
		body := api.Components.Schemas[path.Base(operation.Body.Content["application/json"].Schema.Ref)]
		for _, match := range field.FindAllStringSubmatch(fields, -1) {
			if body.Properties[match[1]] == nil {
				t.Errorf("%s has no field %s", request, match[1])
			}
		}
	}
}

func TestHTTPRemediesNameNoFlags(t *testing.T) {
	for _, key := range named("refusal.") {
		variant, _, _ := strings.Cut(key, ".")
		rule, name, _ := strings.Cut(variant, "/")
		for _, l := range Langs() {
			try := Failure(l, domain.Failure{Rule: domain.Rule(rule), Name: name}, Context{HTTP: true}).Try
			if strings.Contains(try, "--") || strings.Contains(try, "amends ") {
				t.Errorf("%s in %s: %s", variant, l, try)
			}
		}
	}
}
