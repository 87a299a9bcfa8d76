package console

// uploadsScreen has the pages.
var uploadsScreen = screen{templates: templateFiles, handlers: []handler{batchHandler, severalHandler, elsewhereUploadHandler, orderUploadHandler, statementUploadHandler}}
