package types

import "time"

// WebhookPut says where a merchant's events go.
type WebhookPut struct {
	Address string   `json:"address" doc:"Endpoint URL. Must be a public https URL unless the operator allows other networks" minLength:"1" maxLength:"2048" example:"https://shop.example/hooks"`
	Types   []string `json:"types,omitempty" doc:"Event types to deliver. Defaults to all" maxItems:"100" example:"[\"PayoutPaid\",\"PayoutFailed\"]"`
}

// Webhook is an address that is told what happens to a merchant.
type Webhook struct {
	ID        string     `json:"id" example:"wh_5c2v7k9mq3r6t8w4"`
	Address   string     `json:"address" example:"https://shop.example/hooks"`
	Types     []string   `json:"types,omitempty" doc:"Event types to deliver. Defaults to all" maxItems:"100"`
	State     string     `json:"state" doc:"retrying: the last delivery failed and will be retried. gone: the endpoint returned 410. stopped: no delivery succeeded for five days, or the ledger was restored. Use :replay to resume a gone or stopped endpoint" enum:"active,retrying,gone,stopped"`
	Why       string     `json:"why,omitempty" doc:"Error of the last failed delivery"`
	RetryAt   *time.Time `json:"retry_at,omitempty"`
	Next      int64      `json:"next_revision" doc:"Revision of the next event to process in the merchant's stream; 0 for an endpoint of all merchants"`
	Aside     int        `json:"aside" doc:"Number of events that the endpoint rejected while accepting later ones. They are also retried"`
	CreatedAt time.Time  `json:"created_at"`
	Secret    string     `json:"secret,omitempty" doc:"Signing secret. Returned only once" example:"whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"`
}

// Webhooks lists a merchant's webhooks, the oldest first.
type Webhooks struct {
	Webhooks []Webhook `json:"webhooks" maxItems:"100"`
}

// WebhookReplay says from where on events are sent again.
type WebhookReplay struct {
	Position *int64 `json:"position,omitempty" doc:"Log position of the first event to resend. If omitted, delivery resumes immediately from where it stopped" minimum:"0"`
	Event    string `json:"event,omitempty" doc:"ID of the event at position. Lets the server translate a position from before an event store migration" maxLength:"36"`
}

// WebhookDelivery is one try to hand over an event.
type WebhookDelivery struct {
	Event    string    `json:"event" doc:"Event ID, also sent as the webhook-id header"`
	Type     string    `json:"type" example:"PayoutPaid"`
	Position int64     `json:"position" doc:"Position of the event in the log; 0 for a test"`
	Revision int64     `json:"revision" doc:"Revision of the event in the merchant's stream; -1 for a test"`
	At       time.Time `json:"at"`
	Millis   int64     `json:"milliseconds" doc:"Response time in milliseconds"`
	Try      int       `json:"try" doc:"Attempt number, starting at 1"`
	Status   int       `json:"status,omitempty" doc:"HTTP status code. Omitted if there was no response"`
	Error    string    `json:"error,omitempty" doc:"Delivery error. Omitted on success"`
}

// WebhookDeliveries lists the latest deliveries of a webhook, the last one first.
type WebhookDeliveries struct {
	Deliveries []WebhookDelivery `json:"deliveries" maxItems:"1000"`
}
