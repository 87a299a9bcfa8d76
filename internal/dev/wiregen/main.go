// Command wiregen writes domain/wire_gen.go: for the events that are written and folded
// most, a function that appends their JSON and one that reads it back, both without
// reflection. The others are left to encoding/json. It also writes the comparison of two policies.
//
//	go generate ./domain
//
// It reads the structs as encoding/json does: embedded structs are flattened, the
// tags omitempty and omitzero hold, TextMarshalers are strings. The bytes are those
// of encoding/json; the readers take the form that the appenders write and leave
// every other form to encoding/json. What the generator does not know (floats,
// interfaces, arrays, the option string) is an error and not left out.
//
// The source is parsed and not compiled, so it can be run in the middle of a change.
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

// output is the file that is written into the package's folder.
const output = "wire_gen.go"

// frequent are the events of a payout's usual life. All others together are one in a hundred.
var frequent = []string{
	"PayoutRequested", "PayoutRefused", "SMSChallengeIssued", "SMSSent", "SMSAttempted", "SMSConfirmed", "PayoutAuthorized", "PayoutSubmitted", "PayoutPaid",
}

func main() {
	dir := flag.String("dir", ".", "folder of the package to read and to write to")
	flag.Parse()
	src, err := generate(*dir, frequent)
	if err == nil {
		err = os.WriteFile(filepath.Join(*dir, output), src, 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "wiregen:", err)
		os.Exit(1)
	}
}
