package call

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/problem"
)

// Required returns a usage error that names those of the string flags that are empty.
func Required(cmd *cobra.Command, flags ...string) error {
	var missing []string
	for _, name := range flags {
		if cmd.Flag(name).Value.String() == "" {
			missing = append(missing, "--"+name)
		}
	}
	switch len(missing) {
	case 0:
		return nil
	case 1:
		return problem.Usage("%s is required", missing[0])
	}
	return problem.Usage("%s are required", strings.Join(missing, " and "))
}
