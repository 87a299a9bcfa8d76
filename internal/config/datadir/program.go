package datadir

import (
	"encoding/json"
	"fmt"
	"reflect"
)

const programFile = "program.json"

// Program is what an embedding program supplied when it last opened the ledger. Commands that
// open the ledger themselves have none of it. The zero value stands for amends serve.
type Program struct {
	Rail   string `json:"rail,omitempty"`   // name
	SMS    string `json:"sms,omitempty"`    // name
	Orders bool   `json:"orders,omitempty"` // it is the order source

	Accounts []string `json:"accounts,omitempty"` // the kinds that the rail pays; none if it names none
}

// Program returns what NoteProgram stored last.
func (h Home) Program() (p Program, err error) {
	data, err := plainFile(h.Path(programFile)).Load()
	if err == nil && data != nil {
		err = json.Unmarshal(data, &p)
	}
	if err != nil {
		return p, fmt.Errorf("read %s: %w", programFile, err)
	}
	return p, nil
}

// NoteProgram stores p. The caller must have the ledger open.
func (h Home) NoteProgram(p Program) error {
	if stored, err := h.Program(); err == nil && reflect.DeepEqual(stored, p) {
		return nil
	}
	data, err := json.Marshal(p)
	if err != nil {
		return err
	}
	return plainFile(h.Path(programFile)).Save(data)
}
