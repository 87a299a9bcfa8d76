// Package workflow has what the subjects' workflows share: sending a command, waiting for views, and their
// errors. A workflow takes several steps on the ledger and other stores. It knows neither HTTP nor the command
// line: routes, commands and background jobs call it.
//
// Start with commands.go and reader.go.
//
// This folder is in the layer core, and may import the rest of the core, the ground and the contracts.
package workflow
