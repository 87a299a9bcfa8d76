package tune

import (
	"runtime/debug"
	"testing"
)

func TestMachineMemory(t *testing.T) {
	for _, c := range []struct {
		name  string
		files map[string]string
		want  int64
	}{
		{"unknown", nil, 0},
		{"machine", map[string]string{"proc/meminfo": "MemTotal:        2048 kB\nMemFree:          100 kB\n"}, 2 << 20},
		{"container", map[string]string{"proc/meminfo": "MemTotal: 2048 kB\n", "sys/fs/cgroup/memory.max": "1048576\n"}, 1 << 20},
		{"no limit", map[string]string{"proc/meminfo": "MemTotal: 2048 kB\n", "sys/fs/cgroup/memory.max": "max\n"}, 2 << 20},
		{"old container", map[string]string{
			"proc/meminfo": "MemTotal: 2048 kB\n", "sys/fs/cgroup/memory/memory.limit_in_bytes": "4096\n",
		}, 4096},
		{"limit above", map[string]string{
			"proc/meminfo": "MemTotal: 2048 kB\n", "sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
		}, 2 << 20},
		{"systemd unit", map[string]string{
			"proc/meminfo": "MemTotal: 2048 kB\n", "proc/self/cgroup": "0::/system.slice/amends.service\n",
			"sys/fs/cgroup/system.slice/amends.service/memory.max": "1048576\n", "sys/fs/cgroup/system.slice/memory.max": "max\n",
		}, 1 << 20},
		{"its slice", map[string]string{
			"proc/meminfo": "MemTotal: 2048 kB\n", "proc/self/cgroup": "0::/shops.slice/amends.service\n",
			"sys/fs/cgroup/shops.slice/amends.service/memory.max": "max\n", "sys/fs/cgroup/shops.slice/memory.high": "1048576\n",
		}, 1 << 20},
		{"old unit", map[string]string{
			"proc/meminfo": "MemTotal: 2048 kB\n", "proc/self/cgroup": "4:cpu,cpuacct:/x\n3:memory:/system.slice/amends.service\n",
			"sys/fs/cgroup/memory/system.slice/amends.service/memory.limit_in_bytes": "4096\n",
		}, 4096},
		{"garbage", map[string]string{"proc/meminfo": "MemTotal: lots kB\n"}, 0},
	} {
		if got := machineMemory(tree(t, c.files)); got != c.want {
			t.Errorf("%s: %d bytes, want %d", c.name, got, c.want)
		}
	}
}

// Who has decided on the collector is not overruled.
func TestCollector(t *testing.T) {
	percent, limit := debug.SetGCPercent(100), debug.SetMemoryLimit(-1)
	defer func() {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
		mostMemory = 0
	}()
	for _, name := range []string{"GOGC", "GOMEMLIMIT"} {
		collector(only(name), 1<<40)
		FavorThroughput()
		if got := debug.SetGCPercent(100); got != 100 || debug.SetMemoryLimit(-1) != limit {
			t.Errorf("with %s set the collector was changed to %d", name, got)
		}
	}
	collector(nobody, 0)
	FavorThroughput()
	if got := debug.SetGCPercent(100); got != 100 {
		t.Errorf("on a machine of unknown memory the collector was changed to %d", got)
	}
	collector(nobody, 1<<40)
	if got := debug.SetGCPercent(100); got != 100 {
		t.Errorf("every command collects at %d", got)
	}
	FavorThroughput()
	if got := debug.SetMemoryLimit(-1); got != 1<<38 {
		t.Errorf("the memory limit is %d, want a quarter of all", got)
	}
	if got := debug.SetGCPercent(collectAt); got != collectAt {
		t.Errorf("the collector runs at %d, want %d", got, collectAt)
	}
	FavorMemory()
	if got := debug.SetGCPercent(100); got != 100 {
		t.Errorf("after the load the collector runs at %d", got)
	}
}

// A small container is no quarter of a ledger.
func TestSmallHeap(t *testing.T) {
	percent, limit := debug.SetGCPercent(100), debug.SetMemoryLimit(-1)
	defer func() {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
		mostMemory = 0
	}()
	for memory, want := range map[int64]int64{500 << 20: 300 << 20, 2 << 30: 1 << 30, 8 << 30: 2 << 30} {
		if collector(nobody, memory); debug.SetMemoryLimit(-1) != want {
			t.Errorf("of %d MB the heap may have %d MB, want %d", memory>>20, debug.SetMemoryLimit(-1)>>20, want>>20)
		}
	}
}

// What a process may have follows what stays in its memory, not what the machine has.
func TestLimitFollowsHeap(t *testing.T) {
	const most = 6 << 30
	for live, want := range map[int64]int64{0: 1 << 30, 100 << 20: 1 << 30, 1 << 30: 3 << 30, 5 << 30: most} {
		if got := limitFor(live, most); got != want {
			t.Errorf("where %d MB stay the limit is %d MB, want %d", live>>20, got>>20, want>>20)
		}
	}
	if got := limitFor(1<<30, 300<<20); got != 300<<20 {
		t.Errorf("a small machine's limit of 300 MB becomes %d MB", got>>20)
	}
	limit := debug.SetMemoryLimit(most)
	defer func() {
		debug.SetMemoryLimit(limit)
		mostMemory = 0
	}()
	mostMemory = most
	weigh()
	if got := debug.SetMemoryLimit(-1); got != 1<<30 {
		t.Errorf("the limit of a small process is %d MB", got>>20)
	}
	debug.SetMemoryLimit(1<<30 + 1<<20)
	if weigh(); debug.SetMemoryLimit(-1) != 1<<30+1<<20 {
		t.Error("the limit is changed for a little")
	}
}
