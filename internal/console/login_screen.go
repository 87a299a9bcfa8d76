package console

// loginScreen has the pages.
var loginScreen = screen{templates: templateFiles, routes: loginRoutes, handlers: []handler{accountHandler, rolesHandler}}
