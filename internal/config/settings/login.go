package settings

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// Login is what the web pages need to know of a provider whose people log in there.
type Login struct {
	Name, Title, Issuer, ClientID string
	SecretFile                    string // "" for a client without a secret
	Scopes                        []string
}

// maxSecret bounds a client's secret: providers give some dozens of characters.
const maxSecret = 4 << 10

// Secret reads the client's secret, "" for a client that has none.
func (l *Login) Secret() (string, error) {
	if l.SecretFile == "" {
		return "", nil
	}
	b, err := namedfile.Read(l.SecretFile, maxSecret)
	if err != nil {
		return "", err
	}
	if info, err := os.Stat(l.SecretFile); err != nil || safefile.Exposed(l.SecretFile, info) {
		return "", cmp.Or(err, fmt.Errorf("%s is readable by other users; restrict it with chmod 600", l.SecretFile))
	}
	secret := strings.TrimSpace(string(b))
	if secret == "" {
		return "", errors.New("client secret file " + l.SecretFile + " is empty")
	}
	return secret, nil
}

// login notes a provider at which people log in to the web pages.
func (r *settingsReader) login(m yamlnode.Mapping, issuer string) {
	l := Login{
		Name: m.Text("name").Value, Title: m.Text("title").Value, Issuer: issuer, ClientID: m.Text("client_id").Value,
		SecretFile: m.Text("client_secret_file").Value, Scopes: plain(m.List("client_scopes")),
	}
	if l.ClientID != "" {
		r.out.Logins = append(r.out.Logins, l)
		return
	}
	for _, key := range []string{"title", "client_secret_file", "client_scopes"} {
		if m.Has(key) {
			r.Mistakes.Add(m.Place(key), "%s: requires %s", m.Path(key), m.Path("client_id"))
		}
	}
}
