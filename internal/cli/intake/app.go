// Package intake has the verbs that take files of others in: orders, payouts to ask for, and
// rails' statements, as marketplaces, banks and spreadsheets write them.
package intake

import "github.com/amends-ledger/amends/internal/cli/call"

// App is an invocation with these verbs. Each exported method makes one, for the list of all
// verbs in package cli.
type App struct{ *call.Call }
