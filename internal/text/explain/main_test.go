package explain

import (
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/missingtexts"
)

func TestMain(m *testing.M) { os.Exit(missingtexts.Run(m.Run)) }
