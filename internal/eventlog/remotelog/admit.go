package remotelog

import "context"

type admitKey struct{}

// WithAdmission has appends call admit before each request that may store events, a repeated one
// included. An append that waits through an outage can so be kept out of a log that was restored meanwhile.
func WithAdmission(ctx context.Context, admit func(context.Context) error) context.Context {
	return context.WithValue(ctx, admitKey{}, admit)
}

// Admit returns why a store must not send an append, or nil.
func Admit(ctx context.Context) error {
	admit, ok := ctx.Value(admitKey{}).(func(context.Context) error)
	if !ok {
		return nil
	}
	return admit(ctx)
}
