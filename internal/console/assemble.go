package console

// New makes a console.
func New(o Options) (*Console, error) { return newShell(o, sharedTemplates, allScreens()) }

func allScreens() []screen {
	return []screen{payScreen, recordsScreen, todoScreen, casesScreen, ordersScreen, uploadsScreen, financeScreen, reportScreen, teamScreen, loginScreen, adminScreen}
}
