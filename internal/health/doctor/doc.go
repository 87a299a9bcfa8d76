// Package doctor is amends doctor: it checks a data directory and its environment, with or without a running
// service. It decides, sends and pays nothing. It inspects what is too costly to watch, and takes everything
// else from package conditions.
package doctor
