package console

// recordsScreen has the pages.
var recordsScreen = screen{templates: templateFiles, handlers: []handler{attachmentHandler, evidenceHandler, recordHandler, recordsHandler, replayHandler, searchHandler}}
