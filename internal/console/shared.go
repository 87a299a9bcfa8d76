package console

// SharedTemplates has the parts of pages that several screens show.
var SharedTemplates = TemplateFiles
