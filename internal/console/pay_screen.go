package console

// PayScreen has the pages.
var PayScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{payHandler}}
