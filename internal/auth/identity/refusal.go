package identity

import (
	"errors"
	"fmt"
	"log/slog"
)

// Kind says which check a token failed. It is for the log and for metrics, not for
// the caller.
type Kind string

// The kinds of refusals.
const (
	Missing       Kind = "missing"        // no token was sent
	Malformed     Kind = "malformed"      // not a token, or one that can be read in two ways
	TooLarge      Kind = "too_large"      // over MaxTokenBytes
	BadHeader     Kind = "bad_header"     // a header that would bring its own key or change the format
	BadAlgorithm  Kind = "bad_algorithm"  // none, a shared secret, or not the key's
	UnknownIssuer Kind = "unknown_issuer" // nobody whom the configuration names
	UnknownKey    Kind = "unknown_key"    // the issuer has no such key
	BadSignature  Kind = "bad_signature"
	WrongAudience Kind = "wrong_audience" // meant for somebody else
	Expired       Kind = "expired"
	NotYet        Kind = "not_yet"     // before nbf
	FromFuture    Kind = "from_future" // issued later than now
	TooLong       Kind = "too_long"    // lives for longer than is allowed
	BadClaims     Kind = "bad_claims"  // what it says makes no principal
	Revoked       Kind = "revoked"     // the token, its subject, its merchant or its key
	Unavailable   Kind = "unavailable" // the issuer's keys, or the revocations, can't be had now
)

// Refusal is why there is no principal. Its text says nothing of the reason, and
// neither the text nor the log value ever holds any part of the token that could
// be used.
type Refusal struct {
	Kind   Kind
	Detail string // for the log
	Err    error  // what was behind it, if anything; for the log
}

// PublicText is what callers are told, whatever the reason.
const PublicText = "a valid access token is needed"

// UnavailableText is what callers are told when the fault is not theirs.
const UnavailableText = "tokens can't be checked at the moment, try again"

func (r *Refusal) Error() string {
	if r.Kind == Unavailable {
		return UnavailableText
	}
	return PublicText
}

func (r *Refusal) Unwrap() error { return r.Err }

// LogValue is the reason: kind and detail.
func (r *Refusal) LogValue() slog.Value {
	attrs := []slog.Attr{slog.String("kind", string(r.Kind))}
	if r.Detail != "" {
		attrs = append(attrs, slog.String("detail", r.Detail))
	}
	if r.Err != nil {
		attrs = append(attrs, slog.String("error", r.Err.Error()))
	}
	return slog.GroupValue(attrs...)
}

// KindOf is the kind of the refusal that err is or wraps, "" if it is none. Answer
// Unavailable with 503 and every other kind with 401.
func KindOf(err error) Kind {
	var r *Refusal
	if errors.As(err, &r) {
		return r.Kind
	}
	return ""
}

func refuse(k Kind, format string, args ...any) *Refusal {
	return &Refusal{Kind: k, Detail: fmt.Sprintf(format, args...)}
}

// shown is a value of a token for the log: quoted, so that it can't forge lines,
// and short.
func shown(s string) string {
	const most = 64
	if len(s) > most {
		return fmt.Sprintf("%q…", s[:most])
	}
	return fmt.Sprintf("%q", s)
}
