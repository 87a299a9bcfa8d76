package importer

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/format/texts"
)

func openFile(name string, form Form) (*Table, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	return Open(file, form, Options{Name: name, Say: texts.In("en").Say})
}

func TestValidationStopsAtTheLimit(t *testing.T) {
	for name, row := range map[string]string{"bad cells": "o%d,much\n", "torn rows": "o%d,1.00,x,y\n"} {
		for limit, want := range map[int]int{0: 500, 20: 20} {
			text := "order_no,total\n"
			for i := range 500 {
				text += fmt.Sprintf(row, i)
			}
			in, err := Open(strings.NewReader(text), OrderForm, Options{Say: texts.In("en").Say, MaxMistakes: limit})
			if err != nil {
				t.Fatal(err)
			}
			err = (&Orders{in: in, Zone: time.UTC, Currency: "CNY"}).check()
			got, ok := errors.AsType[*FileError](err)
			if !ok || len(got.Mistakes)+got.More != want || got.Stopped != (limit > 0) {
				t.Errorf("%s with the limit %d: %+v, want %d errors", name, limit, got, want)
			}
			if err := in.Close(); err != nil {
				t.Error(err)
			}
		}
	}
}
