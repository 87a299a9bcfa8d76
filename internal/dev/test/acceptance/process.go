package acceptance

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// program is the name under which the test binary is amends.
const program = "amends"

// asProgram is the environment variable that makes the test binary amends. Unlike the name, it also
// reaches the commands that the service starts, which would otherwise run all tests again.
const asProgram = "ACCEPTANCE_RUNS_AMENDS"

// hangTimeout ends a wait that would never end. It says nothing about speed.
const hangTimeout = 5 * time.Minute

// installation is a data directory, and a working directory for the files of commands.
type installation struct {
	t    *testing.T
	dir  string
	home string

	release string   // the binary of an earlier release; "" for this one
	atNoon  bool     // it runs on clocktest's clock, which third-party programs and releases cannot share
	env     []string // added to the environment of every command
}

func install(t *testing.T) *installation {
	dir := t.TempDir()
	return &installation{t: t, dir: dir, home: filepath.Join(dir, "home")}
}

func (in *installation) must(err error) {
	in.t.Helper()
	if err != nil {
		in.t.Fatal(err)
	}
}

// waiting is the context of one wait.
func (in *installation) waiting() context.Context {
	ctx, cancel := context.WithTimeout(in.t.Context(), hangTimeout)
	in.t.Cleanup(cancel)
	return ctx
}

// command inherits nothing from the environment but the certificate authorities.
func (in *installation) command(ctx context.Context, args ...string) *exec.Cmd {
	in.t.Helper()
	self, err := os.Executable()
	in.must(err)
	cmd := exec.CommandContext(ctx, cmp.Or(in.release, self), args...)
	cmd.Args[0], cmd.Dir = program, in.dir
	cmd.Env = []string{"HOME=" + in.dir, "TMPDIR=" + in.dir, "AMENDS_HOME=" + in.home, "AMENDS_LANG=en", asProgram + "=1"}
	if in.atNoon {
		cmd.Env = append(cmd.Env, clocktest.Env())
	}
	for _, name := range []string{"SSL_CERT_FILE", "SSL_CERT_DIR"} {
		cmd.Env = append(cmd.Env, name+"="+os.Getenv(name))
	}
	cmd.Env = append(cmd.Env, in.env...)
	return cmd
}

// run runs a command that must succeed, and returns its standard output.
func (in *installation) run(args ...string) []byte {
	in.t.Helper()
	cmd := in.command(in.waiting(), args...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	stdout, err := cmd.Output()
	if err != nil { // the further arguments may have a password
		in.t.Fatalf("amends %s: %v\n%s%s", args[:min(2, len(args))], err, stdout, &stderr)
	}
	return stdout
}

// decode runs a command and decodes its JSON output.
func (in *installation) decode(v any, args ...string) {
	in.t.Helper()
	in.must(json.Unmarshal(in.run(append(args, "-o", "json")...), v))
}

func (in *installation) write(name string, content []byte) string {
	in.t.Helper()
	in.must(os.WriteFile(filepath.Join(in.dir, name), content, 0o600))
	return name
}

func (in *installation) read(name string) []byte {
	in.t.Helper()
	content, err := os.ReadFile(filepath.Join(in.dir, name))
	in.must(err)
	return content
}

// service is a running amends serve.
type service struct {
	t     *testing.T
	url   string
	cmd   *exec.Cmd
	ended chan struct{}

	mu      sync.Mutex
	log     []byte
	serving chan string // receives the URL once
}

var announcement = regexp.MustCompile(`amends serves .* on (http://\S+)\n`)

// Write takes the service's standard error.
func (s *service) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.log = append(s.log, p...)
	if s.serving != nil {
		if m := announcement.FindSubmatch(s.log); m != nil {
			s.serving <- string(m[1])
			s.serving = nil
		}
	}
	return len(p), nil
}

// serve starts the service and waits until it answers requests.
func (in *installation) serve(args ...string) *service {
	in.t.Helper()
	return in.serveTo(nil, args...)
}

// serveTo is serve with a destination for the standard output.
func (in *installation) serveTo(stdout io.Writer, args ...string) *service {
	in.t.Helper()
	serving := make(chan string, 1)
	s := &service{t: in.t, ended: make(chan struct{}), serving: serving}
	s.cmd = in.command(in.t.Context(), append([]string{"serve", "--listen", "127.0.0.1:0"}, args...)...)
	s.cmd.Stdout, s.cmd.Stderr = stdout, s
	in.must(s.cmd.Start())
	go func() {
		defer close(s.ended)
		_ = s.cmd.Wait() // see ProcessState
	}()
	in.t.Cleanup(func() {
		if <-s.ended; in.t.Failed() { // the end of the test's context has killed it
			in.t.Logf("log of the service at %s:\n%s", s.url, s.log)
		}
	})
	select {
	case s.url = <-serving:
	case <-s.ended:
		in.t.Fatalf("amends serve: %v", s.cmd.ProcessState)
	case <-time.After(hangTimeout):
		in.t.Fatal("amends serve does not start")
	}
	return s
}

// stop ends the service as an init system does.
func (s *service) stop() {
	s.t.Helper()
	if err := s.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		s.t.Fatal(err)
	}
	select {
	case <-s.ended:
	case <-time.After(hangTimeout):
		s.t.Fatal("amends serve does not stop")
	}
	if !s.cmd.ProcessState.Success() {
		s.t.Fatalf("amends serve: %v", s.cmd.ProcessState)
	}
}
