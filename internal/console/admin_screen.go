package console

// adminScreen has the pages.
var adminScreen = screen{templates: templateFiles, handlers: []handler{connectionsHandler, connectHandler, goLiveHandler, healthHandler, settingsHandler, merchantHandler, notificationsHandler, platformHandler, privacyHandler, setupHandler, webhooksHandler, webhookHandler}}
