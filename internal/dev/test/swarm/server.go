package swarm

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// server is amends serve on one data directory.
type server struct {
	binary, home, address string
	backupTo              string
	lenient               bool // backup.strict is off
	web, socket           *http.Client
	*process
}

type process struct {
	cmd    *exec.Cmd
	exited chan struct{}
}

func (w *world) spawn(cmd *exec.Cmd) *process {
	p := &process{cmd, make(chan struct{})}
	killWithChildren(cmd)
	w.check(cmd.Start())
	go func() {
		_ = cmd.Wait() // it ends by being killed
		close(p.exited)
	}()
	w.t.Cleanup(p.stop)
	return p
}

func (p *process) stop() {
	if p.running() {
		_ = p.cmd.Cancel() // it may just have exited
	}
	<-p.exited
}

func (p *process) running() bool {
	select {
	case <-p.exited:
		return false
	default:
		return true
	}
}

func (s *server) url() string { return "http://" + s.address }

// configuration turns off the rate limits, because the actors are faster than any person, and
// gives requests time on a busy machine.
const configuration = `
serve: {request_timeout: 60s}
webhooks: {networks: 127.0.0.1}
panel: {origins: '` + deskOrigin + `'}
limits:
  person: none
  merchant: none
  failed_tokens: none
  claim_links: none
  routes: {confirm-payout: none, confirm-payouts: none, resend-payout: none}
`

func (w *world) command(ctx context.Context, s *server, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, s.binary, args...)
	cmd.Dir = w.dir
	cmd.Env = []string{
		"HOME=" + w.dir, "TMPDIR=" + w.dir, "AMENDS_HOME=" + s.home, "AMENDS_CONFIG=" + filepath.Join(w.dir, "amends.yaml"), "AMENDS_LANG=en",
		"AMENDS_BACKUP_STRICT=on", // otherwise a slow machine pays without an upload
		"AWS_ACCESS_KEY_ID=" + bucketKey, "AWS_SECRET_ACCESS_KEY=" + bucketSecret,
		"CLOCKED_OFFSET_FILE=" + w.offsetFile(),
		"GOMAXPROCS=1", "GOGC=200", // many run at once
	}
	if s.lenient {
		cmd.Env = append(cmd.Env, "AMENDS_BACKUP_STRICT=off") // the last value counts
	}
	if s.backupTo != "" {
		cmd.Env = append(cmd.Env, "AMENDS_BACKUP_TO="+s.backupTo)
	}
	if w.setup.claimPage {
		cmd.Env = append(cmd.Env, "AMENDS_CLAIMS_URL="+s.url())
	}
	return cmd
}

// cli runs a command on the current data directory.
func (w *world) cli(args ...string) (output string, ok bool) {
	ctx, cancel := context.WithTimeout(w.t.Context(), hangTimeout)
	defer cancel()
	out, err := w.command(ctx, w.server, args...).CombinedOutput()
	if slices.Contains(args, "recover") {
		w.recoveryReports += string(out)
	}
	return string(out), err == nil
}

func (w *world) mustCLI(args ...string) string {
	out, ok := w.cli(args...)
	if !ok {
		_, problem, _ := strings.Cut(out, "✗ ")
		code, _, _ := strings.Cut(problem, " ")
		w.giveUp(fmt.Sprintf("amends %s fails with %.30s", args[0], code), out)
	}
	return out
}

// launch starts a server, and waits until a probe succeeds or the server exits.
func (w *world) launch(s *server, probe string) bool {
	log, err := os.Create(s.home + ".log")
	w.check(err)
	defer log.Close()
	cmd := w.command(w.t.Context(), s, "serve", "--nats", "off", "--listen", s.address)
	cmd.Stdout, cmd.Stderr = log, log
	s.process = w.spawn(cmd)
	s.web = &http.Client{Timeout: hangTimeout, Transport: &http.Transport{DisableCompression: true}}
	s.socket = &http.Client{Timeout: hangTimeout, Transport: &http.Transport{
		DisableCompression: true,
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "unix", filepath.Join(s.home, "serve.sock"))
		},
	}}
	return within(hangTimeout, func() bool {
		return !s.running() || w.send(s.web, "GET", s.url()+probe, "").ok() && w.send(s.socket, "GET", s.url()+probe, "").status != 0
	}) && s.running()
}

func (w *world) start() {
	if !w.launch(w.server, "/readyz") {
		w.giveUp("the server does not become ready", w.send(w.server.web, "GET", w.server.url()+"/readyz", "").body)
	}
}

func (s *server) output() string {
	content, _ := os.ReadFile(s.home + ".log") // there is none before the first start
	return string(content)
}

func (s *server) logTail() string {
	lines := strings.Split(strings.TrimSpace(s.output()), "\n")
	return "\nthe server's log ends:\n" + strings.Join(lines[max(0, len(lines)-4):], "\n")
}

func (w *world) write(name, content string) string {
	path := filepath.Join(w.dir, name)
	w.check(os.WriteFile(path, []byte(content), 0o600))
	return path
}
