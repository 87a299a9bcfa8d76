package console

// ordersScreen has the pages.
var ordersScreen = screen{templates: templateFiles, handlers: []handler{orderChangesHandler, orderEditHandler, ordersHandler, orderHandler, paidElsewhereHandler}}
