// Package statementfile reads the statements of payment services and banks, and imports them through
// the API, so that a file has the same result in every interface.
//
// Fetch downloads a rail's statement of a day. Import checks a file as a whole, refuses one that looks
// like the wrong one, stores it and reconciles its lines. Session.Only is the scope.
package statementfile
