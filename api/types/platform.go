package types

// Setup is the progress of a new ledger or merchant towards its first real payout.
type Setup struct {
	Merchant string      `json:"merchant,omitempty" doc:"Merchant that the steps refer to. Omitted if none is registered"`
	Steps    []SetupStep `json:"steps" doc:"Steps in their usual order" maxItems:"100"`
}

// SetupStep is one step of a Setup.
type SetupStep struct {
	Step     string `json:"step" enum:"policy,merchant,agreement,funds,orders,staff,payout,live"`
	Done     bool   `json:"done"`
	Optional bool   `json:"optional,omitempty" doc:"Whether a first payout is possible without this step"`
}

// Queue is a page of one kind of task, across all merchants.
type Queue struct {
	Tasks []QueuedTask `json:"tasks" maxItems:"1000"`
	Paging
}

// QueuedTask is a task with its merchant.
type QueuedTask struct {
	Merchant      string `json:"merchant"`
	MerchantName  string `json:"merchant_name,omitempty"`
	ServiceClosed bool   `json:"service_closed,omitempty" doc:"The merchant has closed the service, so the task is the platform's"`
	Task
}

// SMSProvider is the status of the provider that sends verification codes.
type SMSProvider struct {
	Kind      string `json:"kind,omitempty" doc:"Omitted if this server has no provider settings" example:"aliyun"`
	Simulated bool   `json:"simulated" doc:"Whether codes go to the demo inbox"`
	Trouble   string `json:"trouble,omitempty" doc:"Action required before the provider can be used as configured"`
	Test      string `json:"test,omitempty" doc:"State of the last test SMS that the provider accepted: sent, or delivered once its code was entered or the provider reported its delivery"`
}

// Values of SMSProvider.Test.
const (
	SMSTestSent      = "sent"
	SMSTestDelivered = "delivered"
)

// SMSTest names the recipient of a test message, or has the code that arrived.
type SMSTest struct {
	Phone string `json:"phone,omitempty" doc:"Phone number, with a country code unless it is in mainland China" minLength:"1" maxLength:"64" example:"+8613800138000"`
	Code  string `json:"code,omitempty" doc:"Instead of phone: the code that arrived, which completes the last test" maxLength:"32"`
}

// NotificationChannels lists where notifications go.
type NotificationChannels struct {
	Channels []NotificationChannel `json:"channels" maxItems:"10000"`
}

// NotificationChannel is a chat group or mailbox that receives notifications.
type NotificationChannel struct {
	Name      string   `json:"name" example:"wecom"`
	Kind      string   `json:"kind" example:"wecom"`
	Topics    []string `json:"topics,omitempty" doc:"Omitted if the channel receives all topics" maxItems:"100"`
	Merchants []string `json:"merchants,omitempty" doc:"Omitted if the channel covers all merchants" maxItems:"10000"`
	Closed    bool     `json:"closed,omitempty" doc:"Whether the channel is disabled"`
	Trouble   string   `json:"trouble,omitempty" doc:"Why the channel's settings cannot be used"`
}

// TestResult is the outcome of sending a test message.
type TestResult struct {
	OK    bool   `json:"ok" doc:"Whether the provider accepted the message, or the code is right"`
	Error string `json:"error,omitempty" doc:"Why it did not"`
}
