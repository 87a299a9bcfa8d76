package epochs

import (
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
)

// ErrDiverged is why a node stops whose log or shared database no longer continues what it has
// seen. It is an ErrUnavailable, so that callers try another node.
var ErrDiverged = fmt.Errorf("%w: the log or the shared database went back in time", eventstore.ErrUnavailable)
