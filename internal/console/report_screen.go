package console

// ReportScreen has the pages.
var ReportScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{exportsHandler, exportHandler, homeHandler, reportHandler}}
