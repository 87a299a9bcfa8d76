package console

// teamScreen has the pages.
var teamScreen = screen{templates: templateFiles, handlers: []handler{accessHandler, agentHandler, limitsHandler, marksHandler, peopleHandler, policiesHandler, policyHandler, serviceHandler, teamHandler, tokensHandler}}
