//go:build ignore

// Package api is the folder of the package types, which has the requests and responses of the HTTP API. Start
// with types/payout.go. The routes are in internal/api.
//
// This folder is in the layer contracts, and may import nothing of ours.
package api
