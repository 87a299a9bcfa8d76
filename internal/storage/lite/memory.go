package lite

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"net/url"
	"sync/atomic"

	"modernc.org/sqlite"
)

// memories tells databases in memory apart.
var memories atomic.Int64

func openPool(path string, parameters url.Values) (*sql.DB, error) {
	if path != Memory {
		return sql.Open("sqlite", URI(path)+parameters.Encode())
	}
	m := &memory{uri: URI(fmt.Sprintf("%s/lite-%d", Memory, memories.Add(1))) + parameters.Encode()}
	var err error
	m.keeper, err = m.Connect(context.Background())
	if err != nil {
		return nil, err
	}
	return sql.OpenDB(m), nil
}

// memory connects to a database in memory. That ends with its last connection, and database/sql discards a
// connection whose query was cancelled, so an idle one keeps it.
type memory struct {
	uri    string
	keeper driver.Conn
}

func (m *memory) Connect(context.Context) (driver.Conn, error) { return m.Driver().Open(m.uri) }

func (*memory) Driver() driver.Driver { return &sqlite.Driver{} }

// Close is called by sql.DB.Close.
func (m *memory) Close() error { return m.keeper.Close() }
