package datadir

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// HadFile lies with the checkpoints: apart from the parts that it tells of, and in every
// backup.
const HadFile = "parts"

// Had are what a ledger has had besides its log, where the log can't tell. A part that was
// Lost is told by it from one that never was; to begin it anew would switch second factors
// off, or forget what orders were worth. Homes of the first releases have no such file:
// it is made of what is there.
type Had struct {
	Version int         `json:"version"`
	Signed  bool        `json:"signed,omitempty"`         // there was a checkpoint
	Orders  bool        `json:"orders,omitempty"`         // some were imported
	Hooks   bool        `json:"webhooks,omitempty"`       // somebody was told what happens
	Factors [][2]string `json:"second_factors,omitempty"` // merchant and owner of each
	Shared  bool        `json:"shared,omitempty"`         // a database has them, and the vault and tokens, for several nodes
	Sum     string      `json:"sum"`
}

// HadVersion is the format of HadFile.
const HadVersion = 1

// errHadDamaged says that the file is not what was written.
var errHadDamaged = problem.Sentinel("the list of the ledger's data files is corrupt", problem.ExitIntegrity, "PARTS_DAMAGED",
	"the list distinguishes a lost data file from one that never existed",
	"restore checkpoints/parts from a backup; or delete it, if orders.db and totp.json are current: it is rebuilt from them")

// HadPath is where it is kept what the ledger has had.
func (h Home) HadPath() string { return filepath.Join(h.Checkpoints(), HadFile) }

func (p Had) sum() string {
	p.Sum = ""
	b, err := json.Marshal(p)
	if err != nil {
		panic("amends: what a ledger had is not JSON: " + err.Error())
	}
	s := sha256.Sum256(b)
	return hex.EncodeToString(s[:8])
}

// Encode returns the content of HadFile.
func (p Had) Encode() []byte {
	p.Sum = p.sum()
	b, err := json.MarshalIndent(p, "", " ")
	if err != nil {
		panic("amends: what a ledger had is not JSON: " + err.Error())
	}
	return append(b, '\n')
}

// ReadHad is nothing for a ledger that never had anything, or whose releases did not note it.
func (h Home) ReadHad() (Had, error) {
	b, err := safefile.New(vfs.OS, h.HadPath()).Read()
	if errors.Is(err, fs.ErrNotExist) {
		return Had{Version: HadVersion}, nil
	}
	if err != nil {
		return Had{}, err
	}
	return decodeHad(b, h.HadPath())
}

func decodeHad(b []byte, name string) (p Had, err error) {
	if err = json.Unmarshal(b, &p); err == nil && (p.Version != HadVersion || p.Sum != p.sum()) {
		err = errors.New("unknown version or checksum mismatch")
	}
	if err != nil {
		err = fmt.Errorf("read %s: %w: %w", name, errHadDamaged, err)
	}
	return p, err
}

// ChangeHad changes it, durably. change tells whether it did anything.
func (h Home) ChangeHad(ctx context.Context, change func(*Had) bool) error {
	if err := os.MkdirAll(h.Checkpoints(), 0o700); err != nil {
		return err
	}
	return safefile.New(vfs.OS, h.HadPath()).Change(ctx, func(old []byte) ([]byte, error) {
		p := Had{Version: HadVersion}
		if old != nil {
			var err error
			if p, err = decodeHad(old, h.HadPath()); err != nil {
				return nil, err
			}
		}
		if !change(&p) {
			return nil, nil
		}
		return p.Encode(), nil
	})
}

// note keeps in mind that a table has rows: its loss is told by that. which is its member.
func (h Home) note(ctx context.Context, path, table string, which func(*Had) *bool) error {
	if p, err := h.ReadHad(); err != nil || *which(&p) {
		return err
	}
	if n, err := countIn(ctx, path, `SELECT EXISTS (SELECT 1 FROM `+table+`)`); err != nil || n == 0 {
		return err
	}
	return h.ChangeHad(ctx, func(p *Had) bool { *which(p) = true; return true })
}

// Enrolled implements totp.Witness.
func (h Home) Enrolled() (all []totp.Account, err error) {
	p, err := h.ReadHad()
	for _, f := range p.Factors {
		all = append(all, totp.Account{Merchant: f[0], Owner: f[1]})
	}
	return all, err
}

// Note implements totp.Witness.
func (h Home) Note(ctx context.Context, a totp.Account, has bool) error {
	who := [2]string{a.Merchant, a.Owner}
	return h.ChangeHad(ctx, func(p *Had) bool {
		i := slices.Index(p.Factors, who)
		switch {
		case has == (i >= 0):
			return false
		case has:
			p.Factors = append(p.Factors, who)
		default:
			p.Factors = slices.Delete(p.Factors, i, i+1)
		}
		return true
	})
}
