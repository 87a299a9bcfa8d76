package console

// TodoScreen has the pages.
var TodoScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{findingsHandler, queuesHandler, todoHandler}}
