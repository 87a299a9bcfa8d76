package call

import (
	"errors"
	"io"
	"os"

	"github.com/amends-ledger/amends/internal/problem"
)

// WriteNewFile overwrites nothing, and leaves no partial file.
func WriteNewFile(name string, write func(io.Writer) error) error {
	out, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return problem.Usage("create %s: %v", name, errors.Unwrap(err))
	}
	if err := errors.Join(write(out), out.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}
