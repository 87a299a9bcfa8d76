package rails

// Credentialed is a Rail whose credentials choose the paying account, so that its Source cannot
// tell a rotated secret from another account's. Its OrderSettings identify the credentials.
type Credentialed interface {
	Configured
	// SameCredentials reports whether these OrderSettings were made with the current credentials.
	SameCredentials(settings string) bool
}

// ErrOtherCredentials is the Trouble of a payment that another account may have made.
var ErrOtherCredentials error = &Trouble{Code: "OTHER_CREDENTIALS", Do: "the payment was sent with other credentials, which may be another account's: " +
	"set them again, or look the payment up in that account and resolve the payout"}

// CredentialsChanged reports whether a payment with these settings is known to have been sent with
// other credentials. NotFound then proves nothing.
func CredentialsChanged(r Rail, settings string) bool {
	c, ok := As[Credentialed](r)
	return ok && settings != "" && !c.SameCredentials(settings)
}
