package console

// CasesScreen has the pages.
var CasesScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{caseHandler, caseDocumentHandler, casesHandler}}
