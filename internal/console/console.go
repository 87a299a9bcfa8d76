package console

import (
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/screens/admin"
	"github.com/amends-ledger/amends/internal/console/screens/cases"
	"github.com/amends-ledger/amends/internal/console/screens/finance"
	"github.com/amends-ledger/amends/internal/console/screens/login"
	"github.com/amends-ledger/amends/internal/console/screens/orders"
	"github.com/amends-ledger/amends/internal/console/screens/pay"
	"github.com/amends-ledger/amends/internal/console/screens/records"
	"github.com/amends-ledger/amends/internal/console/screens/report"
	"github.com/amends-ledger/amends/internal/console/screens/team"
	"github.com/amends-ledger/amends/internal/console/screens/todo"
	"github.com/amends-ledger/amends/internal/console/screens/uploads"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// Root is where the console is.
const Root = shell.Root

// New makes a console.
func New(o shell.Options) (*shell.Console, error) {
	return shell.Assemble(o, parts.Templates, Screens())
}

// Screens are all groups of pages.
func Screens() []shell.Screen {
	return []shell.Screen{pay.Screen, records.Screen, todo.Screen, cases.Screen, orders.Screen, uploads.Screen, finance.Screen, report.Screen, team.Screen, login.Screen, admin.Screen}
}
