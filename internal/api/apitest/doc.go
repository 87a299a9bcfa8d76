// Package apitest is a whole service for the tests of what talks to one: the API on a real
// ledger whose log is in memory, with views, an SMS inbox in place of phones and a rail
// that moves no money. Its tokens say who somebody is: "role:merchant:subject".
package apitest
