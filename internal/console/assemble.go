package console

// New makes a console.
func New(o Options) (*Console, error) { return Assemble(o, SharedTemplates, allScreens()) }

func allScreens() []Screen {
	return []Screen{PayScreen, RecordsScreen, TodoScreen, CasesScreen, OrdersScreen, UploadsScreen, FinanceScreen, ReportScreen, TeamScreen, LoginScreen, AdminScreen}
}
