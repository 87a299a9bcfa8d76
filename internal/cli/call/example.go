package call

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/problem"
)

// unicodeMark at the beginning makes spreadsheets read a file as what it is.
const unicodeMark = "\ufeff"

// Example is a small file to start from.
type Example struct{ Name, Text string }

// ExampleOr is for verbs that need a file, unless they are asked for one.
func ExampleOr(example *bool, files int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if *example {
			return cobra.NoArgs(cmd, args)
		}
		return cobra.ExactArgs(files)(cmd, args)
	}
}

// WriteExample writes files into the folder that the command was given in. None that is there
// is touched.
func (c *Call) WriteExample(files []Example) error {
	for _, f := range files {
		out, err := os.OpenFile(f.Name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err == nil {
			text := f.Text
			if filepath.Ext(f.Name) == ".csv" {
				text = unicodeMark + text
			}
			_, err = out.WriteString(text)
			err = errors.Join(err, out.Close())
		}
		if errors.Is(err, fs.ErrExist) {
			return &problem.Problem{Exit: problem.ExitConflict, Code: "EXISTS", Message: f.Name + " already exists", Try: "run the command in another directory"}
		}
		if err != nil {
			return err
		}
		c.Note("%s", c.Words.Say("example.written", "file", filepath.Clean(f.Name)))
	}
	return nil
}
