package texts

// cancellations are the messages for the reasons that the ledger records in English.
var cancellations = map[string]string{
	"its account is somebody else's": "todo.cancelled.stranger",
	"agent removed":                  "todo.cancelled.removed",
	"service closed":                 "todo.cancelled.closed",
}

// Cancellation names the message for the reason of an automatic cancellation. It is "" for any other reason.
func Cancellation(why string) string { return cancellations[why] }
