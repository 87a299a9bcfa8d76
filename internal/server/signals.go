package server

import (
	"context"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
)

// endure keeps a service alive through two signals that would end it and are no order
// to end: the reader of its log went away (SIGPIPE), and SIGHUP, by which others mean
// that settings or certificates are to be read again. Systemd takes an end by either for
// a wish, and starts nothing again. What was started at a terminal ends in order with it,
// unless nohup was to prevent that. Call the function to stop listening.
func endure(ctx context.Context, atTerminal bool) (context.Context, func()) {
	signal.Ignore(syscall.SIGPIPE) // writing then fails with an error, which the log ignores
	ofTerminal := !signal.Ignored(syscall.SIGHUP) && atTerminal
	ctx, cancel := context.WithCancel(ctx)
	hangup := make(chan os.Signal, 1)
	signal.Notify(hangup, syscall.SIGHUP)
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-hangup:
			}
			if ofTerminal {
				cancel()
				return
			}
			slog.Info("SIGHUP ignored: settings are read at startup, and a renewed certificate is reloaded automatically")
		}
	}()
	return ctx, func() {
		signal.Stop(hangup)
		cancel()
	}
}
