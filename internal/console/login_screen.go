package console

// LoginScreen has the pages.
var LoginScreen = Screen{Templates: TemplateFiles, Routes: loginRoutes, Handlers: []Handler{accountHandler, rolesHandler}}
