// Package parts has what several screens show or do, such as a payout's state, a task's row or an account's fields.
package parts

import "embed"

// Templates are the parts of pages that several screens show.
//
//go:embed templates
var Templates embed.FS
