package workflow

import "context"

type consoleKey struct{}

// WithConsole marks the work that a person asks for in the console or the pay panel.
func WithConsole(ctx context.Context) context.Context {
	return context.WithValue(ctx, consoleKey{}, true)
}

// InConsole reports whether WithConsole has marked ctx.
func InConsole(ctx context.Context) bool { return ctx.Value(consoleKey{}) != nil }
