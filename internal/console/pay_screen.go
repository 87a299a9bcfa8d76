package console

// payScreen has the pages.
var payScreen = screen{templates: templateFiles, handlers: []handler{payHandler}}
