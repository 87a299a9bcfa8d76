//go:build long

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// demo is one that was started for the pictures.
type demo struct {
	address string
	home    string
	cmd     *exec.Cmd
}

// goodbye is how long it has to end.
const goodbye = 20 * time.Second

// openDemo fills a ledger in a folder of its own and waits until it is served.
func openDemo(ctx context.Context, binary, lang string) (*demo, error) {
	home, err := os.MkdirTemp("", "amends-pictures")
	if err != nil {
		return nil, err
	}
	d := &demo{home: home, cmd: exec.CommandContext(ctx, binary, "demo", "--serve", "--lang", lang, "--home", home, "--listen", "127.0.0.1:0")}
	d.cmd.Stderr, d.cmd.WaitDelay = os.Stderr, goodbye
	d.cmd.Cancel = func() error { return d.cmd.Process.Signal(os.Interrupt) }
	out, err := d.cmd.StdoutPipe()
	if err == nil {
		err = d.cmd.Start()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start the demo: %w", err), os.RemoveAll(home))
	}
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		if address, ok := strings.CutPrefix(strings.TrimSpace(lines.Text()), texts.In(lang).Say("demo.service")+" "); ok {
			d.address = strings.Fields(address)[0]
		}
		if d.address != "" && strings.Contains(lines.Text(), "Ctrl-C") {
			go func() { _, _ = io.Copy(io.Discard, out) }() // it may go on talking
			return d, nil
		}
	}
	return nil, errors.Join(errors.New("the demo ended before it was open"), lines.Err(), d.close())
}

// close ends it as Ctrl-C does.
func (d *demo) close() error {
	_ = d.cmd.Process.Signal(os.Interrupt) // one that has ended is told by Wait
	return errors.Join(d.cmd.Wait(), os.RemoveAll(d.home))
}
