package types

import "time"

// SecondFactor is where an owner's second factor stands: codes of an authenticator
// app (RFC 6238), beside the SMS.
type SecondFactor struct {
	Enrolled    bool       `json:"enrolled"`
	Since       *time.Time `json:"since,omitempty"`
	Pending     bool       `json:"pending,omitempty" doc:"Whether an enrolment is awaiting its first code"`
	Wrong       int        `json:"wrong,omitempty" doc:"Number of consecutive incorrect codes"`
	LockedUntil *time.Time `json:"locked_until,omitempty" doc:"Codes are rejected until this time"`
}

// SecondFactorEnrol asks for a secret.
type SecondFactorEnrol struct {
	Current string `json:"current_code,omitempty" doc:"A code from the existing second factor. Required to replace it" maxLength:"16" example:"123456"`

	Verification *Verification `json:"verification,omitempty" doc:"Needed in a session, unless current_code replaces an existing second factor"`
}

// SecondFactorEnrolment is what the owner's app needs. It is shown once.
type SecondFactorEnrolment struct {
	Secret    string    `json:"secret" doc:"Base32 secret, for manual entry"`
	URI       string    `json:"uri" doc:"otpauth:// URI, for a QR code"`
	ExpiresAt time.Time `json:"expires_at" doc:"Deadline for confirming the enrolment"`
}

// SecondFactorCode hands in a code of the app.
type SecondFactorCode struct {
	Code string `json:"code" doc:"Current code from the authenticator app. Each code can be used once" minLength:"1" maxLength:"16" example:"123456"`
}

// SteppedUp is a token that says what the caller's says, and that a second factor was
// proved.
type SteppedUp struct {
	Token     string    `json:"token" doc:"Step-up token. Use it instead of the original token"`
	ExpiresAt time.Time `json:"expires_at"`
}
