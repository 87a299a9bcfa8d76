package console

// UploadsScreen has the pages.
var UploadsScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{batchHandler, severalHandler, elsewhereUploadHandler, orderUploadHandler, statementUploadHandler}}
