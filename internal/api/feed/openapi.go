package feed

import (
	"encoding"
	"maps"
	"reflect"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

const newEventNote = "The type determines the schema of data. Later releases add event types and fields: ignore those that you do not know."

// eventSchemas adds schemas to a document's components. They are derived from the domain's types
// here, because huma would close them and does not know their JSON encodings.
type eventSchemas map[string]*huma.Schema

// DescribeEvents gives events and webhook deliveries one variant for each event type.
func (s *Handlers) DescribeEvents(doc *huma.OpenAPI) {
	all := eventSchemas(doc.Components.Schemas.Map())
	all.describeStatuses()
	event, delivery := all["Event"], all.object(reflect.TypeFor[bus.CloudEvent]())

	change := *event
	change.Description, change.Properties = "A notification that an event was stored", maps.Clone(event.Properties)
	change.Properties["data"] = &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true, Properties: map[string]*huma.Schema{"payout_no": {Type: huma.TypeString}}}
	doc.Paths["/v1/merchants/{merchant}/changes"].Get.Responses["200"].Content[route.NDJSON].Schema = all.define("Change", &change)

	event.Description, delivery.Description = newEventNote, "A CloudEvent. "+newEventNote
	for _, name := range domain.EventNames() {
		data, version := all.payload(name)
		all.addVariant(event, name+"Event", name, data)
		all.addVariant(delivery, name+"Webhook", bus.TypeOf(name, version), data)
	}
	all.addVariant(delivery, webhooks.TestType+"Webhook", bus.TypeOf(webhooks.TestType, 1), &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true})
	cloudEvent := all.define("WebhookEvent", delivery)
	doc.Webhooks = map[string]*huma.PathItem{"event": {Post: webhookDelivery(cloudEvent)}}
	for _, path := range []string{"/v1/events", "/v1/merchants/{merchant}/events"} {
		line := doc.Paths[path].Get.Responses["200"].Content[route.NDJSON]
		line.Schema = &huma.Schema{Description: "An Event, or with format=cloudevents a WebhookEvent", AnyOf: []*huma.Schema{line.Schema, cloudEvent}}
	}
	all.describePolicy(doc)
}

func webhookDelivery(body *huma.Schema) *huma.Operation {
	signed := func(name, about string) *huma.Param {
		p := route.Header(name, about)
		p.Required = true
		return p
	}
	return &huma.Operation{
		OperationID: "receive-webhook", Summary: "Receive an event at your endpoint", Tags: []string{"webhooks"}, Security: []map[string][]string{},
		Description: "Amends sends each event of the merchant's stream, signed according to Standard Webhooks. An event can arrive more than once.",
		Parameters: []*huma.Param{
			signed("webhook-id", "Event ID. Use it to deduplicate"),
			signed("webhook-timestamp", "Time of the attempt, in Unix seconds"),
			signed("webhook-signature", "Space-separated signatures, one for each valid secret"),
			route.Header(epochs.Header, "After going live or a restore that lost events, the ledger's new epoch"),
			route.Header(epochs.CommonHeader, "After going live or a restore that lost events, the last position that both histories share"),
		},
		RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{bus.ContentType: {Schema: body}}},
		Responses: map[string]*huma.Response{
			"2XX":     {Description: "The event is delivered"},
			"410":     {Description: "Deliveries to this endpoint stop"},
			"default": {Description: "The delivery is retried with exponential backoff"},
		},
	}
}

func (all eventSchemas) define(name string, s *huma.Schema) *huma.Schema {
	if all[name] != nil {
		panic("api: two OpenAPI schemas are named " + name)
	}
	all[name] = s
	return &huma.Schema{Ref: route.SchemaPrefix + name}
}

// addVariant declares that an envelope with this type has this data.
func (all eventSchemas) addVariant(envelope *huma.Schema, name, typ string, data *huma.Schema) {
	variant := all.define(name, &huma.Schema{
		Type: huma.TypeObject, Required: []string{"type", "data"}, AdditionalProperties: true,
		Properties: map[string]*huma.Schema{"type": {Type: huma.TypeString, Enum: []any{typ}}, "data": data},
	})
	if envelope.Discriminator == nil {
		envelope.Discriminator = &huma.Discriminator{PropertyName: "type", Mapping: map[string]string{}}
	}
	envelope.OneOf, envelope.Discriminator.Mapping[typ] = append(envelope.OneOf, variant), variant.Ref
}

// payload defines the schema of an event's data, in the version that this release writes.
func (all eventSchemas) payload(name string) (data *huma.Schema, version int) {
	e, err := domain.Decode(name, 1, []byte("{}")) // older versions are converted to the newest
	if err != nil {
		panic("api: cannot describe event " + name + ": " + err.Error())
	}
	_, version = domain.EventName(e)
	return all.define(name+"Data", all.object(reflect.TypeOf(e))), version
}

func (all eventSchemas) object(t reflect.Type) *huma.Schema {
	s := &huma.Schema{Type: huma.TypeObject, Properties: map[string]*huma.Schema{}, AdditionalProperties: true}
	for i := range t.NumField() {
		f := t.Field(i)
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case name == "" && f.Anonymous:
			embedded := all.object(f.Type)
			maps.Copy(s.Properties, embedded.Properties)
			s.Required = append(s.Required, embedded.Required...)
		case name != "-" && f.IsExported():
			s.Properties[name] = all.value(f.Type)
			if !strings.Contains(options, "omit") {
				s.Required = append(s.Required, name)
				s.Properties[name].Nullable = s.Properties[name].Type == huma.TypeArray
			}
		}
	}
	return s
}

func (all eventSchemas) value(t reflect.Type) *huma.Schema {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		return all.value(t.Elem())
	case t == reflect.TypeFor[time.Time]():
		return &huma.Schema{Type: huma.TypeString, Format: "date-time"}
	case kind == reflect.String, t.Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		return &huma.Schema{Type: huma.TypeString}
	case kind == reflect.Bool:
		return &huma.Schema{Type: huma.TypeBoolean}
	case kind == reflect.Int, kind == reflect.Int64:
		return &huma.Schema{Type: huma.TypeInteger, Format: "int64"}
	case kind == reflect.Map:
		return &huma.Schema{Type: huma.TypeObject, AdditionalProperties: all.value(t.Elem())}
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8: // raw JSON
		return &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true}
	case kind == reflect.Slice:
		return &huma.Schema{Type: huma.TypeArray, Items: all.value(t.Elem())}
	case kind != reflect.Struct:
		panic("api: cannot describe the event field type " + t.String())
	}
	name := "Stored" + t.Name()
	if all[name] == nil {
		fields := t
		if t == reflect.TypeFor[domain.Money]() {
			fields = reflect.TypeFor[encodedMoney]()
		}
		all[name] = all.object(fields)
	}
	return &huma.Schema{Ref: route.SchemaPrefix + name}
}

// encodedMoney is what domain.Money marshals to.
type encodedMoney struct {
	Amount   string `json:"amount"`
	Currency string `json:"currency"`
}
