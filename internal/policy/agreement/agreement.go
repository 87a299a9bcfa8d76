// Package agreement has the texts that merchants accept before they use the service: a
// Markdown file for each version and language. Some versions ship with the product; a
// platform puts its own beside them. A text that has shipped is never changed.
package agreement

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

//go:embed texts
var shipped embed.FS

// Text is one version in one language.
type Text struct {
	Version  string
	Language string // as the file's name has it: a BCP 47 tag
	Markdown string
	Hash     string // SHA-256 of the file, hexadecimal: it proves what somebody was shown
}

// ErrUnknown says that there is no text of a version.
var ErrUnknown = errors.New("there is no text of this agreement")

// maxText bounds one text in bytes.
const maxText = 512 << 10

// Library finds texts. It may be used concurrently.
type Library struct{ folders []fs.FS }

// New makes a library of folders with files such as 2026-01.zh-Hans.md. What is in an
// earlier one goes first, and what ships with the product last.
func New(folders ...fs.FS) *Library {
	own, err := fs.Sub(shipped, "texts")
	if err != nil {
		panic("agreement: the embedded folder is not there: " + err.Error())
	}
	return &Library{append(slices.Clone(folders), own)}
}

// Texts are those of a version, by language. A folder that has the version in any language
// has all of it. It is ErrUnknown if there is none.
func (l *Library) Texts(version string) ([]Text, error) {
	if version == "" || strings.ContainsAny(version, `/\*?[`) {
		return nil, ErrUnknown
	}
	for _, folder := range l.folders {
		names, err := fs.Glob(folder, version+".*.md")
		if err != nil || len(names) == 0 { // no pattern of ours is wrong
			continue
		}
		var all []Text
		for _, name := range names {
			lang, _ := strings.CutSuffix(strings.TrimPrefix(name, version+"."), ".md")
			if strings.Contains(lang, ".") {
				continue // of the version 1.2, where 1 was asked for
			}
			b, err := fs.ReadFile(folder, name)
			if err != nil {
				return nil, err
			}
			if len(b) > maxText {
				return nil, fmt.Errorf("read %s: the file is longer than %d bytes", name, maxText)
			}
			sum := sha256.Sum256(b)
			all = append(all, Text{version, lang, string(b), hex.EncodeToString(sum[:])})
		}
		if len(all) > 0 {
			return all, nil
		}
	}
	return nil, ErrUnknown
}
