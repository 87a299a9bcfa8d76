// Package exporttest holds the tests that read exports with other libraries than
// those that wrote them.
package exporttest
