// Package operate has the verbs of who runs a ledger: to fill one, serve it, connect it to rails
// and phones, keep copies of it, and look after its files, keys and views.
package operate

import "github.com/amends-ledger/amends/internal/cli/call"

// App is an invocation with these verbs. Each exported method makes one, for the list of all
// verbs in package cli.
type App struct{ *call.Call }
