package cli

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// pseudoTerminal runs the program as a person at a terminal does.
type pseudoTerminal struct {
	t        *testing.T
	keyboard *os.File
	cmd      *exec.Cmd
	screen   output
	closed   chan struct{}
	answers  int
}

const promptMark = "\n> "

func inTerminal(t *testing.T, args ...string) *pseudoTerminal {
	t.Helper()
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	check(t, err)
	t.Cleanup(func() { keyboard.Close() })
	number, err := unix.IoctlGetUint32(int(keyboard.Fd()), unix.TIOCGPTN)
	check(t, err, unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	device, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	check(t, err)
	p := &pseudoTerminal{t: t, keyboard: keyboard, cmd: exec.CommandContext(t.Context(), "amends", args...), closed: make(chan struct{})}
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = device, device, device
	p.cmd.Env = append(os.Environ(), "AWS_ACCESS_KEY_ID=", "NO_COLOR=1")
	check(t, p.cmd.Start(), device.Close())
	go func() {
		_, _ = io.Copy(&p.screen, keyboard) // it fails when the program ends
		close(p.closed)
	}()
	return p
}

// asks waits for the next question or the program's end, and reports which came.
func (p *pseudoTerminal) asks() (asked bool) {
	p.t.Helper()
	poll.Until(p.t, "a question or the end", func() bool {
		select {
		case <-p.closed:
			return true
		default:
			asked = strings.Count(p.screen.String(), promptMark) > p.answers
			return asked
		}
	})
	return asked
}

func (p *pseudoTerminal) answer(lines ...string) {
	p.t.Helper()
	for _, line := range lines {
		if !p.asks() {
			p.t.Fatalf("the program ended before the answer %q:\n%s", line, &p.screen)
		}
		_, err := fmt.Fprintln(p.keyboard, line)
		check(p.t, err)
		p.answers++
	}
}

// answerSecret answers once the echo is off.
func (p *pseudoTerminal) answerSecret(line string) {
	p.t.Helper()
	poll.Until(p.t, "the echo to be off", func() bool {
		state, err := unix.IoctlGetTermios(int(p.keyboard.Fd()), unix.TCGETS)
		return err == nil && state.Lflag&unix.ECHO == 0
	})
	p.answer(line)
}

// exits requires the end without another question, and returns the screen.
func (p *pseudoTerminal) exits(want int) string {
	p.t.Helper()
	if p.asks() {
		p.t.Fatalf("another question:\n%s", &p.screen)
	}
	if err := p.cmd.Wait(); p.cmd.ProcessState.ExitCode() != want {
		p.t.Fatalf("%v, want exit code %d:\n%s", err, want, &p.screen)
	}
	p.t.Log(p.screen.String())
	return p.screen.String()
}
