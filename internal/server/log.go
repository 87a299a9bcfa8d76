package server

import (
	"io"
	"log/slog"
	"sync/atomic"
	"time"
)

const (
	// logLines is how many lines of the log wait for a reader that is slow: some 300 KB.
	logLines = 1024
	// logWait bounds the wait for it at the end.
	logWait = 2 * time.Second
)

// patientLog writes lines in their order, and makes nobody wait: a reader of the log that
// stands still would else hold up each request that has something to say. Lines that find
// no room are counted, and that is told when there is room again.
type patientLog struct {
	to     io.Writer
	lines  chan []byte
	lost   atomic.Int64
	closed chan struct{}
	ended  chan struct{}
}

func newPatientLog(to io.Writer) *patientLog {
	l := &patientLog{to: to, lines: make(chan []byte, logLines), closed: make(chan struct{}), ended: make(chan struct{})}
	go l.run()
	return l
}

// Write implements io.Writer; it never fails.
func (l *patientLog) Write(line []byte) (int, error) {
	select {
	case l.lines <- append([]byte(nil), line...):
	default:
		l.lost.Add(1)
	}
	return len(line), nil
}

func (l *patientLog) run() {
	defer close(l.ended)
	for {
		select {
		case line := <-l.lines:
			l.write(line)
		case <-l.closed:
			for { // what is left
				select {
				case line := <-l.lines:
					l.write(line)
				default:
					return
				}
			}
		}
	}
}

func (l *patientLog) write(line []byte) {
	_, _ = l.to.Write(line) // there is nobody else to tell
	if n := l.lost.Swap(0); n > 0 {
		slog.Warn("log: lines dropped because the output was blocked", "lines", n) // it comes back as a line
	}
}

// Close writes what is left, if somebody reads it.
func (l *patientLog) Close() {
	close(l.closed)
	select {
	case <-l.ended:
	case <-time.After(logWait):
	}
}
