package operate

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// witnessOptions are those of amends audit witness.
type witnessOptions struct {
	dir, name, listen, cert, key string
	ledgers                      []string
}

// AuditWitness countersigns checkpoints of others' ledgers.
func (a *App) AuditWitness() *cobra.Command {
	var o witnessOptions
	cmd := &cobra.Command{
		Use: "witness", Short: "Run a witness that cosigns other ledgers' checkpoints", Args: cobra.NoArgs,
		Long: "Run a witness (C2SP tlog-witness) that cosigns other ledgers' checkpoints. It signs a checkpoint\n" +
			"only if it extends the previous one, so a ledger cannot present two histories. A witness should run\n" +
			"on a separate machine under a different operator. It needs no ledger: its directory holds its key,\n" +
			"generated at first start, and each ledger's latest checkpoint. It prints its public key on startup;\n" +
			"add that to the ledger's audit.witnesses setting, after the witness's URL.",
	}
	f := cmd.Flags()
	f.StringVar(&o.dir, "dir", "", "data `directory` of the witness")
	f.StringVar(&o.name, "name", "", "witness `name`, set at first start; use its URL without https://, such as witness.example/w1")
	f.StringVar(&o.listen, "listen", "127.0.0.1:8788", "`address` to listen on; must be loopback without TLS")
	f.StringVar(&o.cert, "tls-cert", "", "PEM `file` with the TLS certificate chain")
	f.StringVar(&o.key, "tls-key", "", "PEM `file` with the TLS private key")
	f.StringSliceVar(&o.ledgers, "ledger", nil, "`file` with the public keys of the ledgers to witness, one per line")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return a.runWitness(cmd.Context(), &o) }
	return cmd
}

// witnessKey reads the witness's secret, or makes it at the first start.
func (o *witnessOptions) witnessKey(ctx context.Context) (*witness.Signer, error) {
	file := safefile.New(vfs.OS, filepath.Join(o.dir, "key"))
	secret, err := file.Read()
	if errors.Is(err, fs.ErrNotExist) {
		if o.name == "" {
			return nil, problem.Usage("--name is required the first time a witness starts")
		}
		var text string
		if text, err = witness.NewSecret(rand.Reader, o.name); err != nil {
			return nil, problem.Usage("--name: %v", err)
		}
		secret = []byte(text + "\n")
		err = file.Change(ctx, func([]byte) ([]byte, error) { return secret, nil })
	}
	if err != nil {
		return nil, err
	}
	return witness.NewSigner(strings.TrimSpace(string(secret)), nil)
}

func (a *App) runWitness(ctx context.Context, o *witnessOptions) error {
	host, _, err := net.SplitHostPort(o.listen)
	switch {
	case o.dir == "" || len(o.ledgers) == 0:
		return problem.Usage("--dir and --ledger are required")
	case err != nil:
		return problem.Usage("invalid --listen %s: use HOST:PORT", o.listen)
	case (o.cert == "") != (o.key == ""):
		return problem.Usage("--tls-cert and --tls-key must be used together")
	case o.cert == "" && !callout.Loopback(host):
		return problem.Usage("--listen %s is not a loopback address, and ledgers connect only over HTTPS: add --tls-cert and --tls-key, or listen on loopback behind a TLS proxy", o.listen)
	}
	if o.cert != "" {
		if _, err := namedfile.KeyPair(o.cert, o.key); err != nil {
			return problem.Usage("load the TLS certificate: %v", err)
		}
	}
	var logs []audit.Public
	for _, name := range o.ledgers {
		b, err := namedfile.Read(name, namedfile.Small)
		if err != nil {
			return problem.Usage("--ledger: %v", err)
		}
		for text := range strings.FieldsSeq(string(b)) {
			key, err := audit.ParsePublic(text)
			if err != nil {
				return problem.Usage("--ledger %s: %v", name, err)
			}
			logs = append(logs, key)
		}
	}
	if err := os.MkdirAll(o.dir, 0o700); err != nil {
		return err
	}
	lock, err := vfs.OS.Lock(filepath.Join(o.dir, "lock"), fmt.Sprintf("process %d", os.Getpid()))
	if err != nil {
		return err
	}
	defer lock.Close()
	signer, err := o.witnessKey(ctx)
	if err != nil {
		return err
	}
	w, err := witness.New(witness.Options{FS: vfs.OS, Dir: o.dir, Signer: signer, Logs: logs, Log: slog.New(slog.NewTextHandler(a.Err, nil))})
	if err != nil {
		return err
	}
	return a.serveWitness(ctx, o, signer.Key, w)
}

func (a *App) serveWitness(ctx context.Context, o *witnessOptions, key *witness.Key, w http.Handler) error {
	listener, err := net.Listen("tcp", o.listen)
	if err != nil {
		return err
	}
	const patience = 10 * time.Second // a request has some kilobytes
	srv := &http.Server{Handler: w, ReadTimeout: patience, WriteTimeout: patience, IdleTimeout: 2 * time.Minute, TLSConfig: &tls.Config{MinVersion: tls.VersionTLS12}}
	stop := context.AfterFunc(ctx, func() {
		drain, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
		defer cancel()
		_ = srv.Shutdown(drain) // what is cut off is asked for again
	})
	defer stop()
	if _, err := fmt.Fprintln(a.Out, key); err != nil {
		return err
	}
	if o.cert == "" {
		a.Note("witness %s listening on http://%s", key.Name(), listener.Addr())
		err = srv.Serve(listener)
	} else {
		a.Note("witness %s listening on https://%s", key.Name(), listener.Addr())
		err = srv.ServeTLS(listener, o.cert, o.key)
	}
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return err
}
