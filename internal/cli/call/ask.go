package call

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/term"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// MaxTries is how often a question is asked: whoever gives no usable answer by then needs the manual.
const MaxTries = 5

// maxAnswer is a terminal's own limit for a line.
const maxAnswer = 4096

// CanAsk reports whether a person sees questions and can answer them.
func (c *Call) CanAsk() bool {
	return c.Format == print.AsTable && print.IsTerminal(c.In) && print.IsTerminal(c.Err)
}

// Ask returns the answer to a question, which is not empty.
func (c *Call) Ask(ctx context.Context, question string) (string, error) {
	return c.ask(ctx, question, c.readLine)
}

// AskPath is Ask for a file or an address, which people write as they do for a shell.
func (c *Call) AskPath(ctx context.Context, question string) (string, error) {
	path, err := c.Ask(ctx, question)
	path = strings.Trim(path, `'"`)
	if rest, ok := strings.CutPrefix(path, "~/"); ok {
		path = filepath.Join(c.Env("HOME"), rest)
	}
	return path, err
}

// AskSecret is Ask without an echo.
func (c *Call) AskSecret(ctx context.Context, question string) (_ string, err error) {
	file, ok := c.In.(*os.File)
	if !ok {
		return c.Ask(ctx, question)
	}
	fd := int(file.Fd())
	before, err := term.GetState(fd)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, term.Restore(fd, before)) }() // an interrupt leaves the read behind
	return c.ask(ctx, question, func() ([]byte, error) {
		defer fmt.Fprintln(c.Err)
		return term.ReadPassword(fd)
	})
}

// AskYesNo has no default, because its answers decide about money.
func (c *Call) AskYesNo(ctx context.Context, question string) (bool, error) {
	for range MaxTries {
		answer, err := c.Ask(ctx, question+" (y/n)")
		if err != nil {
			return false, err
		}
		switch strings.ToLower(answer) {
		case "y", "yes", "ｙ", "是", "有":
			return true, nil
		case "n", "no", "nobody", "ｎ", "否", "没有", "沒有":
			return false, nil
		}
	}
	return false, c.unanswered()
}

func (c *Call) ask(ctx context.Context, question string, read func() ([]byte, error)) (string, error) {
	for range MaxTries {
		fmt.Fprintf(c.Err, "%s\n> ", question)
		var line []byte
		done := make(chan error, 1)
		go func() {
			var err error
			line, err = read()
			done <- err
		}()
		select {
		case <-ctx.Done():
			return "", ctx.Err()
		case err := <-done:
			if err != nil {
				return "", c.unanswered()
			}
		}
		if answer := strings.TrimSpace(string(line)); answer != "" {
			return answer, nil
		}
	}
	return "", c.unanswered()
}

// readLine needs no buffer: a terminal delivers one line at a time.
func (c *Call) readLine() ([]byte, error) {
	line := make([]byte, maxAnswer)
	n, err := c.In.Read(line)
	return line[:n], err
}

func (c *Call) unanswered() error { return problem.Usage("%s", c.Words.Say("operator.unanswered")) }
