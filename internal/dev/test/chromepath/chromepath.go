// Package chromepath finds the Chromium that tests and screenshots use.
package chromepath

import (
	"errors"
	"os/exec"
)

// The headless shell comes first: it is the same engine, at less than half the CPU time.
var programs = []string{"chromium-headless-shell", "headless-shell", "chromium", "chromium-browser", "google-chrome"}

// Find returns the path of the browser.
func Find() (string, error) {
	for _, name := range programs {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", errors.New("no browser found: install Debian's chromium-headless-shell or chromium")
}
