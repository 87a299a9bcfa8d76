package workflow

import "context"

type consoleKey struct{}

// WithConsole marks the work that a person asks for in the console or the pay panel.
func WithConsole(ctx context.Context) context.Context {
	return context.WithValue(ctx, consoleKey{}, true)
}

// InConsole reports whether WithConsole has marked ctx.
func InConsole(ctx context.Context) bool { return ctx.Value(consoleKey{}) != nil }

type ownDeviceKey struct{}

// WithOwnDevice marks a login whose user wants to stay signed in. It is no field of the API, so that only
// the console, which keeps the token in a cookie, can ask for a long session.
func WithOwnDevice(ctx context.Context) context.Context {
	return context.WithValue(ctx, ownDeviceKey{}, true)
}

// OnOwnDevice reports whether WithOwnDevice has marked ctx.
func OnOwnDevice(ctx context.Context) bool { return ctx.Value(ownDeviceKey{}) != nil }
