package connection

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func write(t *testing.T, name, text string, mode os.FileMode) string {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), mode); err != nil {
		t.Fatal(err)
	}
	return name
}

// What is written is read again, and the rail opens with secrets from where they are.
func TestWriteAndOpen(t *testing.T) {
	dir := t.TempDir()
	folder := filepath.Join(dir, "rails")
	t.Setenv("BANK_TOKEN", "from-env")
	c := Connection{
		Name: "http-m7", Kind: "http", Merchants: []string{"m7", `"odd", one`},
		Settings: map[string]string{"address": "https://bank.example/api", "token": "env:BANK_TOKEN", "secret": "file:" + write(t, filepath.Join(dir, "secret"), "\ufeffwhsec_"+strings.Repeat("QUFB", 8)+"\n", 0o600)},
	}
	if err := c.createIn(folder); err != nil {
		t.Fatal(err)
	}
	all, err := Read(folder)
	if diff := cmp.Diff([]Connection{c}, all); err != nil || diff != "" {
		t.Fatalf("%v\n%s", err, diff)
	}
	text, _ := os.ReadFile(c.File)
	if info, err := os.Stat(c.File); err != nil || info.Mode() != 0o600 || strings.Contains(string(text), "QUFB") {
		t.Errorf("%v, %v: %s", info.Mode(), err, text)
	}
	rail, err := all[0].Open(nil)
	if err != nil || rail.Name() != "http-m7" {
		t.Errorf("%v, %v", rail, err)
	}
	if err := c.createIn(folder); err == nil {
		t.Error("a connection is replaced without a word")
	}
	for _, step := range []struct {
		what  string
		spoil func()
	}{
		{"no variable", func() { t.Setenv("BANK_TOKEN", "") }},
		{"a secret that others can read", func() { t.Setenv("BANK_TOKEN", "x"); os.Chmod(filepath.Join(dir, "secret"), 0o644) }},
		{"an empty file", func() { os.Remove(filepath.Join(dir, "secret")); write(t, filepath.Join(dir, "secret"), " \n", 0o600) }},
		{"no file", func() { os.Remove(filepath.Join(dir, "secret")) }},
	} {
		step.spoil()
		if _, err := all[0].Open(nil); err == nil || strings.Contains(err.Error(), "QUFB") {
			t.Errorf("%s: %v", step.what, err)
		}
	}
}

// Mistakes name their place and what would be right.
func TestMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"kind: http\naddress: https://x.example\ntoken: s3cret\n": "token is a secret: give its source as file:PATH or env:NAME",
		"kind: http\naddress: https://x.example\n":                "token is missing",
		"kind: httq\n": "1:7: unknown kind; use one of: http, wechat, alipay",
		"address: x\n": `key "kind" is missing`,
		"kind: http\naddres: https://x.example\ntoken: env:T\n":                                `2:1: unknown key "addres"`,
		"kind: http\naddress: https://x.example\ntoken: env:T\nclosed: yes\n":                  "closed must be true or false",
		"kind: http\naddress: https://x.example\ntoken: env:T\nat_once: 0\nper_second: many\n": "4:10: at_once must be a number from 1 to 10000",
		"": "the connection is empty",
	} {
		folder := t.TempDir()
		write(t, filepath.Join(folder, "http.yaml"), text, 0o600)
		if _, err := Read(folder); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
	folder := t.TempDir()
	good := "kind: http\naddress: https://x.example\ntoken: env:T\n"
	write(t, filepath.Join(folder, "a.yaml"), good, 0o600)
	write(t, filepath.Join(folder, "b.yaml"), good+"merchants: [m1]\n", 0o600)
	write(t, filepath.Join(folder, "c.yaml"), good+"closed: true\n", 0o600)
	if all, err := Read(folder); err != nil || len(all) != 3 || !all[2].Closed {
		t.Errorf("%+v, %v", all, err)
	}
	write(t, filepath.Join(folder, "d.yaml"), good+"merchants: [m1]\n", 0o600)
	if _, err := Read(folder); err == nil || !strings.Contains(err.Error(), "merchant m1 has two rails, b and d") {
		t.Errorf("two rails for one: %v", err)
	}
	for _, name := range []string{"sandbox", "A", "", "a b", "../x"} {
		c := Connection{Name: name, Kind: "http", Settings: map[string]string{"address": "https://x.example", "token": "env:T"}}
		if err := c.createIn(t.TempDir()); err == nil {
			t.Errorf("a rail is called %q", name)
		}
	}
}

// A key that would change nothing is refused.
func TestKeysOfRailsAlone(t *testing.T) {
	folder := t.TempDir()
	good := "kind: wecom\naddress: env:T\nmerchants: [m1]\nclosed: true\n"
	write(t, filepath.Join(folder, "group.yaml"), good, 0o600)
	if all, err := ReadNotices(folder); err != nil || len(all) != 1 || all[0].Name != "group" || all[0].Merchants[0] != "m1" || !all[0].Closed {
		t.Errorf("%+v, %v", all, err)
	}
	write(t, filepath.Join(folder, "group.yaml"), good+"at_once: 5\n", 0o600)
	if all, err := ReadNotices(folder); err == nil || !strings.Contains(err.Error(), `5:1: unknown key "at_once"`) {
		t.Errorf("%+v, %v", all, err)
	}
	file := write(t, filepath.Join(folder, "sms.yaml"), "kind: webhook\naddress: https://x.example\nsecret: env:T\nper_second: 5\n", 0o600)
	if c, err := ReadSender(file); err == nil || !strings.Contains(err.Error(), `4:1: unknown key "per_second"`) {
		t.Errorf("%+v, %v", c, err)
	}
}

func (c *Connection) createIn(folder string) error {
	c.File = filepath.Join(folder, c.Name+suffix)
	return c.Create()
}

func TestRecordID(t *testing.T) {
	t.Setenv("BOT", "https://user:password@bot.example/send?key=secret")
	for want, c := range map[string]Connection{
		"wecom/a@bot.example":     {Kind: "wecom", Settings: map[string]string{"address": "env:BOT"}},
		"mail/a@smtp.example:465": {Kind: "mail", Settings: map[string]string{"server": "smtp.example:465"}},
		"s3/a":                    {Kind: "s3", Settings: map[string]string{"region": "eu-west-1", "key_secret": "env:BOT"}},
		"shop/a@" + strings.Repeat("x", 80) + ".example": {Kind: "shop", Settings: map[string]string{"address": "https://" + strings.Repeat("x", 240) + ".example"}},
	} {
		if c.Name = "a"; c.RecordID() != want {
			t.Errorf("got %s, want %s", c.RecordID(), want)
		}
	}
}
