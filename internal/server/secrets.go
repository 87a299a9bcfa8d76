package server

import (
	"context"
	"errors"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/internal/node"
)

// openWithSecrets opens the ledger after giving a new node its secrets. They are taken back if it
// does not open, since they may be the wrong ones.
func (o *Options) openWithSecrets(ctx context.Context) (*node.Node, error) {
	file := o.Config.Text("serve.ledger_keys")
	if file == "" {
		return o.open(ctx)
	}
	_, absent := os.Stat(o.Home.SecretsFile())
	if err := o.Home.UseSecrets(file); err != nil {
		return nil, err
	}
	m, err := o.open(ctx)
	if err != nil && errors.Is(absent, fs.ErrNotExist) {
		err = errors.Join(err, os.Remove(o.Home.SecretsFile()))
	}
	return m, err
}
