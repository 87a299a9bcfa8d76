package cli

import (
	"bytes"
	"errors"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
)

// shortestTimeout and longestTimeout limit the values of --timeout that cmdTimeout tries.
const shortestTimeout, longestTimeout = time.Second, 64 * time.Second

// scriptResult is the outcome of one run of the program.
type scriptResult struct {
	exit           int
	stdout, stderr []byte
}

// scriptRunner runs the program with the given arguments in a script's environment.
type scriptRunner func(ts *testscript.TestScript, args []string) scriptResult

// runInScript runs cmd in the script's current directory.
func runInScript(ts *testscript.TestScript, cmd *exec.Cmd) scriptResult {
	var out, errs bytes.Buffer
	cmd.Dir, cmd.Stdout, cmd.Stderr = ts.MkAbs("."), &out, &errs
	var exit *exec.ExitError
	if err := cmd.Run(); err != nil && !errors.As(err, &exit) {
		ts.Fatalf("%v", err)
	}
	return scriptResult{cmd.ProcessState.ExitCode(), out.Bytes(), errs.Bytes()}
}

// require makes the output available to stdout, stderr and capture, and checks the exit code.
func (r scriptResult) require(ts *testscript.TestScript, exit int) {
	ts.Stdout().Write(r.stdout)
	ts.Stderr().Write(r.stderr)
	if r.exit != exit {
		ts.Fatalf("exit code %d, want %d\n%s%s", r.exit, exit, r.stdout, r.stderr)
	}
}

// cmdRun runs the program and requires an exit code: run 3 request ….
func cmdRun(run scriptRunner) func(*testscript.TestScript, bool, []string) {
	return func(ts *testscript.TestScript, neg bool, args []string) {
		if neg || len(args) < 2 {
			ts.Fatalf("usage: run CODE COMMAND [ARGUMENT…]")
		}
		want, err := strconv.Atoi(args[0])
		ts.Check(err)
		run(ts, args[1:]).require(ts, want)
	}
}

// cmdTimeout runs a command that only ends by timing out: timeout 9 PATTERN payouts watch ….
// PATTERN is output which shows that the command reached the wait under test. A slow machine
// can time out before that, so the command is repeated with twice the --timeout until the
// pattern appears. The command must be idempotent.
func cmdTimeout(run scriptRunner) func(*testscript.TestScript, bool, []string) {
	return func(ts *testscript.TestScript, neg bool, args []string) {
		if neg || len(args) < 3 {
			ts.Fatalf("usage: timeout CODE PATTERN COMMAND [ARGUMENT…]")
		}
		want, err := strconv.Atoi(args[0])
		ts.Check(err)
		reached, err := regexp.Compile(args[1])
		ts.Check(err)
		var r scriptResult
		for limit := shortestTimeout; limit <= longestTimeout; limit *= 2 {
			r = run(ts, slices.Concat(args[2:], []string{"--timeout", limit.String()}))
			if reached.Match(r.stdout) || reached.Match(r.stderr) {
				r.require(ts, want)
				return
			}
		}
		ts.Fatalf("no match for %s within %v; exit code %d\n%s%s", args[1], longestTimeout, r.exit, r.stdout, r.stderr)
	}
}
