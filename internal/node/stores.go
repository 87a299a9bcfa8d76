package node

import (
	"context"
	"errors"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

func (m *Node) openAttachments(p Place, s datadir.Secrets) (err error) {
	switch {
	case m.shared != nil:
		m.Attachments, err = attachment.OpenShared(m.shared, s.Vault)
	case p.Attachments != "":
		m.Attachments = attachment.Open(p.Attachments)
	}
	return err
}

// OpenRing is that of a node at work.
func (m *Node) OpenRing(ctx context.Context, h datadir.Home, c clock.Clock) (*identity.Ring, error) {
	return h.RingIn(ctx, m.shared, c)
}

// OpenFactors is that of a node at work.
func (m *Node) OpenFactors(ctx context.Context, h datadir.Home, c clock.Clock) (*totp.Guard, error) {
	return h.FactorsIn(ctx, m.shared, c)
}

// OpenOrders is that of a machine, which closes the table.
func (m *Node) OpenOrders(ctx context.Context, h datadir.Home) (*orders.File, error) {
	if m.shared != nil {
		table, err := orders.OpenShared(ctx, m.shared, "")
		if err == nil {
			m.Ledger.LookAgain(purchase.Finder{Orders: table, Ledger: m.Ledger}.OfPayout)
		}
		return table, err
	}
	table, err := h.OpenOrders(ctx, m.Store)
	if err == nil {
		m.Ledger.LookAgain(purchase.Finder{Orders: table, Ledger: m.Ledger}.OfPayout)
		m.Closing.Add("orders", func() error { return errors.Join(h.NoteOrders(context.Background()), table.Close()) })
	}
	return table, err
}

// Shared is the database that has what nodes share; nil if the folder has it.
func (m *Node) Shared() *pgsql.Shared { return m.shared }

// openVault opens the vault of a node, and the database that it is in; nil: in the folder. Who
// closes the vault closes the database.
func openVault(ctx context.Context, h datadir.Home, o Options, log datadir.Log, key []byte, logIsEmpty bool) (*vault.Vault, *pgsql.Shared, error) {
	address, err := h.SharedAt(o.Store, o.Views, o.Idle, logIsEmpty)
	if err != nil {
		return nil, nil, err
	}
	if address == "" {
		v, err := h.OpenVault(ctx, "", key, logIsEmpty)
		return v, nil, err
	}
	db, err := pgsql.OpenShared(ctx, address)
	if err != nil {
		return nil, nil, err
	}
	if err := rollback.AdmitDatabase(ctx, h, db, log); err != nil {
		return nil, nil, errors.Join(err, db.Close())
	}
	v, err := h.Share(ctx, db, address, key, logIsEmpty)
	if err != nil {
		return nil, nil, errors.Join(err, db.Close())
	}
	return v, db, nil
}

// OpenUsers opens the stores of logins and sessions, whose tokens the ring signs.
func (m *Node) OpenUsers(ctx context.Context, h datadir.Home, ring *identity.Ring) (users.Stores, error) {
	stores := users.Stores{Ring: ring}
	if m.shared == nil {
		stores.Users, stores.Attempts = safefile.New(vfs.OS, h.Path(datadir.UsersFile)), safefile.New(vfs.OS, h.Path(datadir.AttemptsFile))
		return stores, nil
	}
	secrets, err := h.ReadSecrets()
	if err == nil {
		stores.Users, err = datadir.SharedDocument(ctx, m.shared, secrets.Vault, datadir.UsersPart)
	}
	if err == nil {
		stores.Attempts, err = datadir.SharedDocument(ctx, m.shared, secrets.Vault, datadir.AttemptsPart)
	}
	return stores, err
}

// HasAccess reports whether anybody may have access that could be revoked. Passwords work without
// the keys for tokens, which a manual backup lacks.
func (m *Node) HasAccess(h datadir.Home) bool {
	_, keysErr := os.Stat(h.IdentityFile())
	_, loginsErr := os.Stat(h.Path(datadir.UsersFile))
	return m.shared != nil || !errors.Is(keysErr, fs.ErrNotExist) || !errors.Is(loginsErr, fs.ErrNotExist)
}

// OrdersReady reports that the ledger can look orders up, also at their sources. The dispatcher
// starts earlier, and must not send what has waited through a restart without that.
func (m *Node) OrdersReady() {
	if m.ordersReady != nil {
		m.ordersReady()
	}
}
