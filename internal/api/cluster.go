package api

import (
	"context"

	"github.com/amends-ledger/amends/internal/storage/jobs"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Cluster is the state that requests leave behind and that all servers of a ledger share, so that
// any of them answers any request: exports, other jobs, and the locks of If-Match.
type Cluster struct {
	db            *pgsql.Shared
	exports, jobs jobs.Store
}

// OpenCluster opens that state in the database that nodes share, and creates its tables. It is
// encrypted with a key that is derived from secret.
func OpenCluster(ctx context.Context, db *pgsql.Shared, secret []byte) (c *Cluster, err error) {
	c = &Cluster{db: db}
	if c.exports, err = jobs.Postgres(ctx, db, secret, "exports"); err != nil {
		return nil, err
	}
	if c.jobs, err = jobs.Postgres(ctx, db, secret, "operations"); err != nil {
		return nil, err
	}
	return c, nil
}

// lock takes a lock that all servers respect. c may be nil.
func (c *Cluster) lock(ctx context.Context, name string) (release func(), err error) {
	if c == nil {
		return func() {}, nil
	}
	return c.db.Hold(ctx, name)
}
