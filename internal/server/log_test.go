package server

import (
	"encoding/json"
	"log/slog"
	"os"
	"testing"
)

// A reader of the log that stands still holds nobody up; what it missed is counted.
func TestServeLogReaderStands(t *testing.T) {
	t.Parallel()
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer read.Close()
	log := newPatientLog(write)
	logged := slog.New(slog.NewJSONHandler(log, nil))
	const lines = 4 * logLines // more than the pipe and the queue hold
	for i := range lines {
		logged.Info("a line that says something, so that a pipe is full soon", "number", i)
	}
	// Whoever waits for that reader never comes here.
	go func() {
		log.Close()
		<-log.ended
		write.Close()
	}()
	came, last := 0, -1
	for all := json.NewDecoder(read); ; came++ {
		var line struct{ Number int }
		if err := all.Decode(&line); err != nil {
			break
		}
		if line.Number <= last {
			t.Fatalf("line %d comes behind %d", line.Number, last)
		}
		last = line.Number
	}
	if came < logLines || came >= lines {
		t.Errorf("%d lines came", came)
	}
}
