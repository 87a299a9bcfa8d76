package cli

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/testenv"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// testsAtOnce is how many tests run at a time for each processor: nearly all of them start
// processes and wait for what these sync to disk.
const testsAtOnce = 4

// update is set to regenerate golden files.
var update = os.Getenv("AMENDS_UPDATE")

func TestMain(m *testing.M) {
	users.UseMinimalCost()
	natstest.Serve()
	// What go test -parallel says is read later, and counts more.
	if err := flag.Set("test.parallel", strconv.Itoa(testsAtOnce*runtime.GOMAXPROCS(0))); err != nil {
		panic(err)
	}
	testscript.Main(tidied{m}, map[string]func(){"amends": clockedMain})
}

// tidied takes away what tests share when the last one is done.
type tidied struct{ *testing.M }

func (t tidied) Run() int {
	defer projtest.StopPostgres()
	defer removeShop()
	testenv.Clear()
	return t.M.Run()
}

// The stories in testdata run the program as people do: a process of its own, with
// its own files, and nothing in its surroundings that tells it otherwise.
func TestStories(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	runScripts(t, "testdata")
}

func TestLongStories(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real data sets")
	}
	runScripts(t, filepath.Join("testdata", "long"))
}

func runScripts(t *testing.T, dir string) {
	t.Parallel()
	repository, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Dir: dir, RequireExplicitExec: true, RequireUniqueNames: true, ContinueOnError: true,
		Setup: func(env *testscript.Env) error {
			env.Setenv("PLANS", filepath.Join(repository, "internal", "demo", "dataset", "plans"))
			return nil
		},
		Condition: func(name string) (bool, error) {
			if name != "torture" {
				return false, fmt.Errorf("unknown condition %q", name)
			}
			return torture.Share > 0, nil
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits":     cmdExits,
			"expected":  cmdExpected,
			"edit":      cmdEdit,
			"untouched": cmdUntouched,
		},
		UpdateScripts: update != "",
	})
}
