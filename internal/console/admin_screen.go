package console

// AdminScreen has the pages.
var AdminScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{connectionsHandler, connectHandler, goLiveHandler, healthHandler, settingsHandler, merchantHandler, notificationsHandler, platformHandler, privacyHandler, setupHandler, webhooksHandler, webhookHandler}}
