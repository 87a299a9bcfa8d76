package console

// sharedTemplates has the parts of pages that several screens show.
var sharedTemplates = templateFiles
