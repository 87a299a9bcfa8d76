package console

// reportScreen has the pages.
var reportScreen = screen{templates: templateFiles, handlers: []handler{exportsHandler, exportHandler, homeHandler, reportHandler}}
