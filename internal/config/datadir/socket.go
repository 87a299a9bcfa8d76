package datadir

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/safefile"
)

// maxSocketPath is what every system takes as the path of a Unix socket; some take a
// few bytes more.
const maxSocketPath = 100

// socket is the path of the home's socket. A home too deep for one has it in the
// folder for temporary files, under a name that depends on the home alone.
func (h Home) socket() (string, error) {
	folder, err := filepath.Abs(string(h))
	if err != nil {
		return "", err
	}
	if real, err := filepath.EvalSymlinks(folder); err == nil {
		folder = real
	}
	if path := filepath.Join(folder, socketName); len(path) <= maxSocketPath {
		return path, nil
	}
	sum := sha256.Sum256([]byte(folder))
	return filepath.Join(os.TempDir(), "amends-"+hex.EncodeToString(sum[:8])+".sock"), nil
}

// ListenSocket listens for verbs. Who holds the log's lock calls it, so a socket that
// is there already was left by a process that died. Only the same user can connect.
func (h Home) ListenSocket() (net.Listener, error) {
	path, err := h.socket()
	if err != nil {
		return nil, err
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("remove the stale socket: %w", err)
	}
	l, err := net.Listen("unix", path)
	if err != nil {
		return nil, fmt.Errorf("listen for commands: %w", err)
	}
	if err := os.Chmod(path, 0o600); err != nil {
		return nil, errors.Join(fmt.Errorf("listen for commands: %w", err), l.Close())
	}
	return l, nil
}

// DialSocket connects to the process that serves the home; nil without an error means
// that none does. A socket of another user is never talked to: a verb may carry a
// code or a phone.
func (h Home) DialSocket(ctx context.Context) (net.Conn, error) {
	path, err := h.socket()
	if err != nil {
		return nil, err
	}
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if info.Mode().Type() != fs.ModeSocket || !safefile.OwnedBy(info, os.Getuid()) {
		return nil, &problem.Problem{
			Exit: problem.ExitNotAllowed, Code: "SOCKET_NOT_OURS", Message: path + " is not a socket owned by this user",
			Why: "its owner could read everything that is sent to it", Try: "run the command as the user of amends serve",
		}
	}
	var d net.Dialer
	conn, err := d.DialContext(ctx, "unix", path)
	if err != nil {
		return nil, nil //nolint:nilerr // nobody listens: the process that made it has died
	}
	return conn, nil
}
