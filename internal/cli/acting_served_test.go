package cli

import (
	"bufio"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
)

const (
	// restartEvery is after how many verbs the process that serves is killed.
	restartEvery = 8
	// serveLimit is how long a start or an orderly end may take on a busy machine.
	serveLimit = time.Minute
)

// servedStories leave the folder alone and need no verb that has to have it. The others are told
// by make torture.
var (
	servedStories = []string{"approval", "batch", "connect", "unknown", "upkeep", "watch"}
	otherStories  = []string{"auditor", "close", "days", "disputes", "duplicate", "expiry", "failed", "phone", "records", "reference", "refund", "refused", "resend", "wrong_code"}
)

// TestActingServed tells stories of TestActing once more beside a process that
// serves: every verb runs inside of it, and after every few verbs it is killed, and
// started again. In the end it stops in order, and what it leaves is whole.
func TestActingServed(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("it starts a process for every few verbs")
	}
	stories := servedStories
	if os.Getenv("AMENDS_TORTURE") != "" {
		stories = slices.Concat(stories, otherStories)
	}
	var files []string
	for _, name := range stories {
		files = append(files, filepath.Join("testdata", "acting", name+".txt"))
	}
	testscript.Run(t, testscript.Params{
		Files: files, RequireExplicitExec: true, RequireUniqueNames: true, ContinueOnError: true,
		Setup: func(env *testscript.Env) error {
			env.Setenv("AMENDS_HOME", filepath.Join(env.WorkDir, "home"))
			env.Setenv(testClock, morning)
			env.Values[storyServerKey{}] = &storyServer{t: t}
			return nil
		},
		Cmds: actingCmds,
	})
}

// storyServerKey is the key of a story's server.
type storyServerKey struct{}

// storyServer is the process that serves a story; nil where every verb is its own.
type storyServer struct {
	t     *testing.T
	cmd   *exec.Cmd
	said  bytes.Buffer  // to be read when quiet is closed
	quiet chan struct{} // closed when it says no more
	runs  int
}

func storyServerOf(ts *testscript.TestScript) *storyServer {
	f, _ := ts.Value(storyServerKey{}).(*storyServer)
	return f
}

// start serves the story's folder, at the story's time.
func (f *storyServer) start(ts *testscript.TestScript) {
	if f == nil {
		return
	}
	if f.cmd == nil {
		ts.Defer(func() { f.end(ts.Getenv("AMENDS_HOME")) })
	}
	f.cmd = exec.Command("amends", "serve", "--listen", "127.0.0.1:0")
	f.cmd.Dir = f.t.TempDir() // not the callers': files that verbs name are theirs
	for _, name := range []string{"PATH", "HOME", "AMENDS_HOME", testClock} {
		f.cmd.Env = append(f.cmd.Env, name+"="+ts.Getenv(name))
	}
	pipe, err := f.cmd.StderrPipe()
	ts.Check(err)
	ts.Check(f.cmd.Start())
	ready := make(chan struct{}, 1)
	quiet := make(chan struct{})
	f.quiet = quiet
	go func() {
		defer close(quiet)
		for lines := bufio.NewScanner(pipe); lines.Scan(); {
			f.said.WriteString(lines.Text() + "\n")
			if strings.HasPrefix(lines.Text(), "amends serves ") {
				ready <- struct{}{}
			}
		}
	}()
	select {
	case <-ready:
	case <-f.quiet:
		ts.Fatalf("amends serve does not start: %s", &f.said)
	case <-time.After(serveLimit):
		ts.Fatalf("amends serve does not start within %v", serveLimit)
	}
}

// ran counts a verb.
func (f *storyServer) ran(ts *testscript.TestScript) {
	if f == nil || f.cmd == nil {
		return
	}
	if f.runs++; f.runs%restartEvery == 0 {
		f.restart(ts)
	}
}

// restart kills the process as a power cut would end it, and starts another.
func (f *storyServer) restart(ts *testscript.TestScript) {
	if f == nil || f.cmd == nil {
		return
	}
	ts.Check(f.cmd.Process.Kill())
	<-f.quiet
	if err := f.cmd.Wait(); f.cmd.ProcessState.ExitCode() != -1 {
		ts.Fatalf("amends serve ended by itself: %v\n%s", err, &f.said)
	}
	f.start(ts)
}

// end stops it in order, and has everything checked that it leaves.
func (f *storyServer) end(folder string) {
	stopping := time.AfterFunc(serveLimit, func() { _ = f.cmd.Process.Kill() })
	_ = f.cmd.Process.Signal(syscall.SIGTERM)
	<-f.quiet
	err := f.cmd.Wait()
	stopping.Stop()
	if err != nil {
		f.t.Errorf("amends serve does not end in order: %v\n%s", err, &f.said)
	}
	out, err := exec.Command("amends", "fsck", "--home", folder).CombinedOutput()
	if err != nil {
		f.t.Errorf("what it leaves is not whole: %v\n%s", err, out)
	}
}
