package call

import (
	"runtime"
	"runtime/debug"
)

// Build is what this program was built as.
type Build struct {
	Version string `json:"version" col:"version"`
	Commit  string `json:"commit,omitempty" col:"commit"`
	Go      string `json:"go" col:"go"`
	System  string `json:"system" col:"system"`
}

// Build tells which release this is.
func (c *Call) Build() Build {
	v := Build{Version: c.Release, Go: runtime.Version(), System: runtime.GOOS + "/" + runtime.GOARCH}
	if info, ok := debug.ReadBuildInfo(); ok {
		if v.Version == "" {
			v.Version = info.Main.Version
		}
		for _, s := range info.Settings {
			if s.Key == "vcs.revision" {
				v.Commit = s.Value
			}
		}
	}
	if v.Version == "" || v.Version == "(devel)" {
		v.Version = "development"
	}
	return v
}
