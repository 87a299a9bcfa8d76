// Package sheet reads tables as people have them: saved by spreadsheets and exported by
// marketplaces, payment services and banks.
//
// Open finds out what a file is by its content: a text, a
// workbook, a bank's statement, each also folded up with gzip or ZIP. It finds the header
// below titles, by the product's own names for columns, by known exports, or by what
// somebody says. Each then gives the rows one after the other, in constant memory, and
// passes over sums and remarks, which Passed counts.
//
// The parts have packages of their own: pack (what is folded up), codepage (encodings),
// delimited, xlsx and bank (rows), columns (headings), cell (what one cell says), fault
// (what is wrong, in each language). What can be read in two ways is never guessed: the
// rest of the file answers it, or somebody has to.
//
// # Where to start
//
// Start with source.go. The subpackage columns has the headings of marketplaces' and providers' exports, and
// cell reads amounts and times. The subpackages xlsx, delimited and bank read one format each.
//
// This folder is in the layer ground, and may import only other folders of the ground.
package sheet
