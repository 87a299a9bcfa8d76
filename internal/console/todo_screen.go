package console

// todoScreen has the pages.
var todoScreen = screen{templates: templateFiles, handlers: []handler{findingsHandler, queuesHandler, todoHandler}}
