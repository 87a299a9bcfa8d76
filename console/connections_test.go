package console

import (
	"context"

	"github.com/amends-ledger/amends/api"
	"github.com/amends-ledger/amends/api/types"
)

// listedConnections makes every form of the connection pages appear. Package server tests saving them.
type listedConnections struct{ api.Connections }

func (listedConnections) List(context.Context) (types.Connections, error) {
	settings := []types.ConnectionSetting{{Name: "bucket", Required: true}, {Name: "key_secret", Required: true, Secret: true}}
	return types.Connections{
		Kinds:       []types.ConnectionKind{{Kind: "s3", Group: "backup", Settings: settings}},
		Connections: []types.Connection{{ConnectionSettings: types.ConnectionSettings{Kind: "s3", Name: "backup"}, Removable: true}},
	}, nil
}
