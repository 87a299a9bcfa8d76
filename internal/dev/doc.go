// Package dev is the folder of development tools. Start with docs/internals/testing.md.
//
//   - test has the tests that span packages, their fakes and harnesses, the house rules (lint) and the
//     generator of the reference (docgen).
//   - compare benchmarks two builds, and sqlbaseline the same work in hand-written SQL.
//   - release builds the archives and packages, and pictures the manual's screenshots.
//   - wiregen generates the codecs of events, and domaindoc reads the domain's source.
//
// This folder is in the layer tools, and may import anything. The product never imports it.
package dev
