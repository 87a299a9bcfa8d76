// Package mcp tests the MCP endpoint with the official TypeScript client and conformance suite.
// Its tests run only with AMENDS_TEST_INTEROP=1, and need Node 26 and an npm registry.
package mcp
