package tune

import (
	"math"
	"os"
	"path"
	"strconv"
	"strings"
)

// Memory is what this process may have, in bytes: the machine's, or less where a cgroup
// (of a container or a systemd unit) or a ulimit says so. 0 where it can't be told.
func Memory() int64 {
	total := machineMemory("/")
	if limit := addressLimit(); limit > 0 && (total == 0 || limit < total) {
		return limit
	}
	return total
}

// machineMemory is Memory without the ulimit. Files are looked for below root.
func machineMemory(root string) int64 {
	total := int64(0)
	if b, err := os.ReadFile(path.Join(root, "proc/meminfo")); err == nil {
		for line := range strings.Lines(string(b)) {
			if f := strings.Fields(line); len(f) == 3 && f[0] == "MemTotal:" {
				kb, _ := strconv.ParseInt(f[1], 10, 64)
				total = kb << 10
			}
		}
	}
	for _, file := range limitFiles(root) {
		b, err := os.ReadFile(path.Join(root, file))
		if err != nil {
			continue
		}
		if n, err := strconv.ParseInt(strings.TrimSpace(string(b)), 10, 64); err == nil && n > 0 && n < total { // "max" is none
			total = n
		}
	}
	return total
}

// limitFiles are the files that may bound this process: of its cgroup, which the kernel
// tells, and of all above it. A container sees its own as the uppermost.
func limitFiles(root string) []string {
	files := []string{"sys/fs/cgroup/memory.max", "sys/fs/cgroup/memory.high", "sys/fs/cgroup/memory/memory.limit_in_bytes"}
	b, err := os.ReadFile(path.Join(root, "proc/self/cgroup"))
	if err != nil {
		return files
	}
	for line := range strings.Lines(string(b)) { // number:controllers:path
		parts := strings.SplitN(strings.TrimSpace(line), ":", 3)
		if len(parts) < 3 {
			continue
		}
		for dir := path.Clean("/" + parts[2]); dir != "/"; dir = path.Dir(dir) {
			switch {
			case parts[1] == "":
				files = append(files, path.Join("sys/fs/cgroup", dir, "memory.max"), path.Join("sys/fs/cgroup", dir, "memory.high"))
			case strings.Contains(","+parts[1]+",", ",memory,"):
				files = append(files, path.Join("sys/fs/cgroup/memory", dir, "memory.limit_in_bytes"))
			}
		}
	}
	return files
}

// bounded is a limit of the kernel as bytes; 0 where it is none.
func bounded(limit uint64) int64 {
	if limit == 0 || limit >= math.MaxInt64 { // macOS says the largest int64 for none
		return 0
	}
	return int64(limit)
}
