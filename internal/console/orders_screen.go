package console

// OrdersScreen has the pages.
var OrdersScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{orderChangesHandler, orderEditHandler, ordersHandler, orderHandler, paidElsewhereHandler}}
