package console

// financeScreen has the pages.
var financeScreen = screen{templates: templateFiles, handlers: []handler{financeHandler, pastHandler, walletHandler}}
