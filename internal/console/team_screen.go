package console

// TeamScreen has the pages.
var TeamScreen = Screen{Templates: TemplateFiles, Handlers: []Handler{accessHandler, agentHandler, limitsHandler, marksHandler, peopleHandler, policiesHandler, policyHandler, serviceHandler, teamHandler, tokensHandler}}
