// Package network is the folder of helpers for HTTP and other connections.
//
//   - callout makes the clients that call providers, and failedcall records a failed call. Start there.
//   - limit has the rate limits and the limit of concurrent requests.
//   - inprocess calls a handler without a socket, and deadline ends a stalled download.
//   - natsurl reads the addresses of NATS servers, and port finds a free port.
//
// This folder is in the layer ground, and may import only other folders of the ground.
package network
