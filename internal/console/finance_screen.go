package console

// FinanceScreen has the pages.
var FinanceScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{financeHandler, pastHandler, walletHandler}}
