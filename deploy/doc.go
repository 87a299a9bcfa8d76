//go:build ignore

// Package deploy is the folder of what operators copy: service and proxy files, the Dockerfile, alert rules, a
// dashboard, an example bank, example consumers of events, and adapters for shops. docs/operating explains
// them: start with its page on installing.
//
// This folder is in the layer contracts. Its programs get copied, so they may import only api/types.
package deploy
