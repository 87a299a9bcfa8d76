package importer

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/text/texts"
)

var ruinedNumbers = map[string]string{
	"6.22202E+18": "account.rounded", "6,22202E+18": "account.rounded", "6222021234567890000": "account.rounded", "6222****0128": "account.masked",
	"DE89370400440532013001": "account.iban", "6200000000000013": "",
}

func wantMistake(t *testing.T, number string, err error, key string) {
	t.Helper()
	file, _ := errors.AsType[*FileError](err)
	switch {
	case key == "" && err == nil:
	case key == "" || file == nil || len(file.Mistakes) != 1:
		t.Errorf("%s: %+v", number, err)
	case !strings.Contains(fmt.Sprint(file.Mistakes[0]), texts.In("en").Say(key)):
		t.Errorf("%s: %v, want %s", number, file.Mistakes[0], key)
	}
}

func readBatch(t *testing.T, file io.Reader) error {
	t.Helper()
	in, err := Open(file, BatchForm, Options{Say: texts.In("en").Say})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	_, _, err = decided(in, Terms{Currency: "CNY", PayeeKinds: func() []string { return []string{"bank"} }})
	return err
}

func TestFilesRejectRuinedAccounts(t *testing.T) {
	for number, key := range ruinedNumbers {
		err := readBatch(t, strings.NewReader("order_no,amount,reason,payee,payee_name\no1,3.00,shipping,\""+number+"\",Lin Mei\n"))
		wantMistake(t, number, err, key)
		_, _, err = checked(t, "order_no,total,payee", 1, func(int) string { return `o1,8.00,"bank:` + number + `"` })
		wantMistake(t, "the order with "+number, err, key)
	}
}

// One rounded number in ten still passes the check digit.
func TestWorkbookRejectsALongNumericAccount(t *testing.T) {
	book := excelize.NewFile()
	defer book.Close()
	err := errors.Join(
		book.SetSheetRow("Sheet1", "A1", &[]any{"order_no", "amount", "reason", "payee", "payee_name"}),
		book.SetSheetRow("Sheet1", "A2", &[]any{"o1", 3, "shipping", int64(6222020000000000000), "Lin Mei"}),
	)
	var file bytes.Buffer
	if err = errors.Join(err, book.Write(&file)); err != nil {
		t.Fatal(err)
	}
	wantMistake(t, "a numeric cell", readBatch(t, bytes.NewReader(file.Bytes())), "account.rounded")
}
