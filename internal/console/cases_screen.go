package console

// casesScreen has the pages.
var casesScreen = screen{templates: templateFiles, handlers: []handler{caseHandler, caseDocumentHandler, casesHandler}}
