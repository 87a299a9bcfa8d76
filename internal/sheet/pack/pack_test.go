package pack

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

func zipped(t *testing.T, files ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for i := 0; i < len(files); i += 2 {
		w, err := z.CreateHeader(&zip.FileHeader{Name: files[i], Method: zip.Deflate})
		if err == nil {
			_, err = io.WriteString(w, files[i+1])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func gzipped(t *testing.T, text string) []byte {
	t.Helper()
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if _, err := io.WriteString(z, text); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestOpen(t *testing.T) {
	const table = "order_no,total\n1,9.00\n"
	gbk, err := simplifiedchinese.GBK.NewEncoder().String("账务明细(汇总).csv")
	if err != nil {
		t.Fatal(err)
	}
	for name, file := range map[string][]byte{
		"as it is":               []byte(table),
		"gzip":                   gzipped(t, table),
		"ZIP":                    zipped(t, "bill.csv", table),
		"ZIP in a folder":        zipped(t, "out/", "", "out/bill.csv", table, "__MACOSX/out/._bill.csv", "x"),
		"ZIP with Alipay's sums": zipped(t, gbk, "sums", "detail.csv", table),
		"longer than memory has": []byte(table + strings.Repeat("2,9.00\n", inMemory/7)),
	} {
		c, err := Open(bytes.NewReader(file), 1<<30)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		for range 2 { // as often as needed
			in, err := c.Reader()
			if err != nil {
				t.Fatal(err)
			}
			got, err := io.ReadAll(in)
			if err != nil || !strings.HasPrefix(string(got), table) || c.Kind != Text {
				t.Errorf("%s: %.40q, %v", name, got, err)
			}
			if err := in.Close(); err != nil {
				t.Error(err)
			}
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestWorkbookByItsParts(t *testing.T) {
	t.Parallel()
	for _, part := range []string{"xl/workbook.xml", "XL/Workbook.xml", "_rels/.rels"} {
		c, err := Open(bytes.NewReader(zipped(t, part, "x", "xl/other.xml", "x")), 1000)
		if err := errors.Join(err, c.Close()); err != nil || c.Kind != Workbook {
			t.Errorf("with %s: kind %d, %v", part, c.Kind, err)
		}
	}
}

func TestNamesInAnArchiveArePrintable(t *testing.T) {
	t.Parallel()
	c, err := Open(bytes.NewReader(zipped(t, "a\x1b[2J.csv", "x", "b.csv", "y")), 1000)
	if err := errors.Join(err, c.Close()); err == nil || !strings.Contains(err.Error(), "a [2J.csv, b.csv") {
		t.Errorf("%q", err)
	}
}

func TestRefused(t *testing.T) {
	long := strings.Repeat("0", 5000)
	for name, test := range map[string]struct {
		file []byte
		want string
	}{
		"nothing":           {nil, "file.empty"},
		"an old workbook":   {[]byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"), "file.oldworkbook"},
		"OpenDocument":      {zipped(t, "mimetype", "x"), "file.opendocument"},
		"a binary workbook": {zipped(t, "_rels/.rels", "x", "xl/workbook.bin", "x"), "file.opendocument"},
		"several files":     {zipped(t, "a.csv", "x", "b.csv", "y"), "file.archive"},
		"a web page":        {[]byte("\n<HTML><body>"), "file.other"},
		"too large":         {[]byte(long), "file.large"},
		"unfolds too far":   {zipped(t, "a.csv", long), "file.unfolds"},
		"a cut archive":     {zipped(t, "a.csv", "x")[:40], "file.cut"},
		"a cut gzip file":   {gzipped(t, "x")[:9], "file.cut"},
		"an archive in one": {zipped(t, "a.zip", string(zipped(t, "a.csv", "x"))), "file.other"},
	} {
		c, err := Open(bytes.NewReader(test.file), 1000)
		if !errors.Is(err, fault.New(test.want)) {
			t.Errorf("%s: %v, want %s", name, err, test.want)
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}
	c, err := Open(bytes.NewReader(gzipped(t, long)), 1000) // gzip does not say how long it is
	if err != nil {
		t.Fatal(err)
	}
	in, err := c.Reader()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadAll(in); !errors.Is(err, fault.New("file.unfolds")) {
		t.Error(err)
	}
}

// TestNothingIsLeft: what is held beside memory leaves no file.
func TestNothingIsLeft(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir)
	c, err := Open(strings.NewReader(strings.Repeat("x", inMemory+1)), 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || len(left) > 0 {
		t.Errorf("%v, %v", left, err)
	}
	if _, err := os.Stat(dir); err != nil {
		t.Error(err)
	}
}
