package print

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/text/texts"
)

type sampleRow struct {
	Late   string          `json:"late" col:"late,after=count"`
	Name   string          `json:"name,omitempty" col:"who"`
	Count  int             `json:"count" col:"n,right,omitzero"`
	Rate   float64         `json:"rate" col:"rate,wide,format=%.1f"`
	Open   bool            `json:"open" col:"open,yesno"`
	Tags   []string        `json:"tags" col:"tags,wide,join=; "`
	Data   json.RawMessage `json:"data" col:"data,wide"`
	Hidden string          `json:"hidden"`
}

func testPrinter(format string) (*Printer, *strings.Builder) {
	var out strings.Builder
	return &Printer{Out: &out, Env: func(string) string { return "" }, Format: format, Language: "en", Words: texts.In("en")}, &out
}

func TestOneDeclarationServesAllFormats(t *testing.T) {
	listing := Listing[sampleRow]{
		Rows:    Only(sampleRow{Late: "z", Name: "=ann", Rate: 1.26, Open: true, Tags: []string{"a", "b"}, Data: []byte("[1]"), Hidden: "h"}),
		Columns: []Column[sampleRow]{{Key: "upper", Title: "upper", After: "name", Value: func(r sampleRow) string { return strings.ToUpper(r.Hidden) }}},
	}
	for format, want := range map[string]string{
		AsCSV:   "name,upper,count,late,rate,open,tags,data\n'=ann,H,,z,1.3,yes,a; b,[1]\n",
		AsJSONL: `{"late":"z","name":"=ann","count":0,"rate":1.26,"open":true,"tags":["a","b"],"data":[1],"hidden":"h"}` + "\n",
		AsTable: "who upper n late open =ann H z yes",
	} {
		p, out := testPrinter(format)
		if err := listing.Show(p); err != nil {
			t.Fatal(err)
		}
		got := out.String()
		if format == AsTable {
			got = strings.Join(strings.Fields(strings.ReplaceAll(got, "─", "")), " ")
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", format, diff)
		}
	}
}

func TestFollowWritesEachRowAtOnce(t *testing.T) {
	type row struct {
		N int `json:"n" col:"n,right,width=3"`
	}
	for format, want := range map[string][2]string{
		AsTable: {"  n\n  1\n", "  2\n"}, AsCSV: {"n\n1\n", "2\n"}, AsJSON: {"{\"n\":1}\n", "{\"n\":2}\n"},
	} {
		p, out := testPrinter(format)
		write := Listing[row]{}.Follow(p)
		for i := range want {
			if err := write(row{i + 1}); err != nil || out.String() != want[i] {
				t.Errorf("%s, row %d: got %q, %v; want %q", format, i+1, out, err, want[i])
			}
			out.Reset()
		}
	}
}

// The compiler does not check tags, and not every listing has a scenario.
func TestTagsOfAllCommands(t *testing.T) {
	p, _ := testPrinter(AsTable)
	tags, references := regexp.MustCompile("col:\"([^\"]*)\"`"), regexp.MustCompile(`,(kind|label|after)=(\w+)`)
	labels, found := p.Words.Names(), 0
	err := filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" {
			return err
		}
		source, err := os.ReadFile(path)
		for _, tag := range tags.FindAllStringSubmatch(string(source), -1) {
			found++
			taggedColumn(p, reflect.StructField{Name: path}, tag[1]) // panics on an invalid option
			for _, m := range references.FindAllStringSubmatch(tag[1], -1) {
				exists := slices.ContainsFunc(labels, func(name string) bool { return strings.HasPrefix(name, "label."+m[2]+".") })
				if m[1] == "after" {
					exists = regexp.MustCompile(`(json:|Key: )"` + m[2] + `[",]`).Match(source)
				}
				if !exists {
					t.Errorf("%s: %s=%s names nothing", path, m[1], m[2])
				}
			}
		}
		return err
	})
	if err != nil || found < 100 {
		t.Fatalf("found %d tags: %v", found, err)
	}
}
