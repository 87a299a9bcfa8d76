package domain

import "cmp"

// maxHostChars is the longest DNS name with a port.
const maxHostChars = 253 + len(":65535")

// RecordWebhook records where the merchant's events are sent. Webhook endpoints are stored outside
// the log. Only hosts are recorded, because the rest of a URL can be a secret.
type RecordWebhook struct {
	Webhook string `json:"webhook"`            // ID of the endpoint
	OldHost string `json:"old_host,omitempty"` // omitted for a new endpoint
	NewHost string `json:"new_host,omitempty"` // omitted for a removed endpoint
}

// WebhookAdded records that the merchant's events are sent to a new endpoint.
type WebhookAdded struct {
	Webhook string `json:"webhook"` // ID of the endpoint
	Host    string `json:"host"`    // of its URL, with the port if it has one
}

// WebhookChanged records that an endpoint got another URL.
type WebhookChanged struct {
	Webhook string `json:"webhook"`  // ID of the endpoint
	Host    string `json:"host"`     // of the new URL
	OldHost string `json:"old_host"` // of the previous URL
}

// WebhookRemoved records that an endpoint no longer receives events.
type WebhookRemoved WebhookAdded

func (RecordWebhook) spec() spec { return spec{name: "RecordWebhook", kind: ordinary} }

func (c RecordWebhook) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := cmp.Or(
		checkID("webhook", c.Webhook, MaxIDBytes),
		checkText("old_host", c.OldHost, maxHostChars),
		checkText("new_host", c.NewHost, maxHostChars),
	); err != nil {
		return nil, err
	}
	if c.OldHost == "" && c.NewHost == "" {
		return nil, &Invalid{"new_host", "specify old_host, new_host or both"}
	}
	if failures := m.only(meta, RoleOwner, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch {
	case c.OldHost == "":
		return []Event{WebhookAdded{Webhook: c.Webhook, Host: c.NewHost}}, nil
	case c.NewHost == "":
		return []Event{WebhookRemoved{Webhook: c.Webhook, Host: c.OldHost}}, nil
	}
	return []Event{WebhookChanged{Webhook: c.Webhook, Host: c.NewHost, OldHost: c.OldHost}}, nil
}

func (WebhookAdded) spec() eventSpec   { return eventSpec{"WebhookAdded", 1, "", none} }
func (WebhookChanged) spec() eventSpec { return eventSpec{"WebhookChanged", 1, "", none} }
func (WebhookRemoved) spec() eventSpec { return eventSpec{"WebhookRemoved", 1, "", none} }

func (WebhookAdded) apply(*Merchant, Meta)   {}
func (WebhookChanged) apply(*Merchant, Meta) {}
func (WebhookRemoved) apply(*Merchant, Meta) {}
