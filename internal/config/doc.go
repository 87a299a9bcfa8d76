// Package config is the folder of what an operator configures. Each package has one table: start there.
//
//   - settings declares every setting with its default and environment variable, and loads and saves them.
//   - connection declares the rails, SMS providers, notification channels, shops and buckets that can be
//     connected, with their fields.
//   - datadir declares the files of a data directory.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package config
