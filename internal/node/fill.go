package node

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backfill"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/policy/provisional"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// Fill sends a plan through the ledger. progress may be nil.
func (m *Node) Fill(ctx context.Context, in *backfill.Input, progress func(done int)) (*backfill.Result, error) {
	if err := m.Live.DemoOnly(); err != nil {
		return nil, err
	}
	ctx, cancel := m.Bound(ctx)
	defer cancel()
	if err := m.Level.Require(ctx, "an import"); err != nil { // so that the log shows if it is left unfinished
		return nil, err
	}
	result, err := backfill.Run(ctx, in, m.Parts(progress))
	if errors.Is(err, context.Canceled) && !errors.Is(context.Cause(ctx), context.Canceled) {
		err = context.Cause(ctx) // a part that failed is why, not that the rest was told to stop
	}
	return result, err
}

// LimitImport gives the merchants of a finished import the default limits for new payouts.
func (m *Node) LimitImport(ctx context.Context, in *backfill.Input) error {
	return provisional.Limit(ctx, m.Ledger, in.Digest.Policy(), in.Currency)
}

// FillFrom is Fill for who has put copies of the plan and its data into the ledger's folder.
func (m *Node) FillFrom(ctx context.Context, h datadir.Home, p types.Backfill, told func(done, of int)) (json.RawMessage, error) {
	if !strings.HasPrefix(p.Folder, datadir.FrozenPrefix) || filepath.Base(p.Folder) != p.Folder {
		return nil, problem.Usage("%q is not a valid directory for copies", p.Folder)
	}
	in, err := backfill.Load(backfill.Files{
		Open: func(name string) (io.ReadCloser, error) {
			i := slices.Index(p.Files, cell.Tidy(name)) // as the API takes texts
			if i < 0 {
				return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
			}
			return os.Open(filepath.Join(string(h), p.Folder, strconv.Itoa(i)))
		},
		Plan: p.Plan, Data: p.Data, Encoding: p.Encoding, Lang: p.Language,
	})
	if err != nil {
		return nil, err
	}
	result, err := m.Fill(ctx, in, func(done int) { told(done, len(in.Rows)) })
	if err == nil {
		err = m.LimitImport(ctx, in)
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(result)
}

// Parts are what a backfill needs of the machine.
func (m *Node) Parts(progress func(int)) backfill.Parts {
	return backfill.Parts{
		Store: m.Store, Ledger: m.Ledger, Subjects: m.Vault, Inbox: m.inbox, Books: books{m}, Progress: progress,
	}
}
