package console

// RecordsScreen has the pages.
var RecordsScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{attachmentHandler, evidenceHandler, recordHandler, recordsHandler, replayHandler, searchHandler}}
