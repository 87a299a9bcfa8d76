//go:build long

package cli

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// A pod's volume belongs to root and is given to the group of its fsGroup; each time it
// is mounted, that group gets every file in it. The service begins a ledger there, and
// opens it again.
func TestServeOnKubernetesVolume(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	if os.Geteuid() != 0 {
		t.Skip("only root can mount as Kubernetes does")
	}
	const user, group = 65532, 2000
	volume := t.TempDir()
	if err := errors.Join(os.Chmod(filepath.Dir(volume), 0o711), os.Mkdir(filepath.Join(volume, "lost+found"), 0o700)); err != nil {
		t.Fatal(err)
	}
	program, err := exec.LookPath("amends")
	if err != nil {
		t.Fatal(err)
	}
	binary, err := os.Open(program) // in a folder where that user can't go
	if err != nil {
		t.Fatal(err)
	}
	defer binary.Close()
	run := func(args ...string) *exec.Cmd {
		cmd := exec.Command("/proc/self/fd/3", append(args, "--home", volume)...)
		cmd.Args[0], cmd.Dir, cmd.ExtraFiles = "amends", "/", []*os.File{binary}
		cmd.Env = append(os.Environ(), "TMPDIR=/tmp", "HOME=/", "XDG_CONFIG_HOME=")
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: user, Gid: user, Groups: []uint32{group}}}
		return cmd
	}
	for range 3 {
		mount(t, volume, group)
		s := &running{t: t, home: datadir.Home(volume), cmd: run("serve", "--listen", "127.0.0.1:0")}
		s.cmd.Stderr = &s.errs
		if err := s.cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.stop(syscall.SIGTERM) })
		s.until("it serves", func() bool { return servesOn.MatchString(s.errs.String()) })
		var out bytes.Buffer
		issue := run("token", "issue", "--role", "platform", "--subject", "shop")
		issue.Stderr = &out
		if err := issue.Run(); err != nil {
			t.Errorf("a token: %v\n%s", err, &out)
		}
		if code := s.stop(syscall.SIGTERM); code != problem.ExitOK {
			t.Errorf("it ends with %d: %s", code, s.errs.String())
		}
	}
	mount(t, volume, group)
	if said, _ := run("doctor").Output(); !strings.Contains(string(said), "✓ permissions") {
		t.Errorf("doctor says %s", said)
	}
}

// mount gives a volume to a group as Kubernetes does (SetVolumeOwnership).
func mount(t *testing.T, volume string, group int) {
	t.Helper()
	err := filepath.WalkDir(volume, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		mode := info.Mode().Perm() | 0o660
		if d.IsDir() {
			mode |= 0o110 | fs.ModeSetgid
		}
		return errors.Join(os.Chown(path, -1, group), os.Chmod(path, mode))
	})
	if err != nil {
		t.Fatal(err)
	}
}
