package connection

import (
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

const (
	encrypted     = "encrypted:"
	publicNetwork = "public"
)

func isReference(value string) bool {
	return strings.HasPrefix(value, fromFile) || strings.HasPrefix(value, fromEnv)
}

// Resolve reports the first file: or env: reference that cannot be read on this machine.
func (c *Connection) Resolve() error {
	_, _, err := c.values()
	return err
}

// values are the settings as they are in use.
func (c *Connection) values() (*Kind, Values, error) {
	kind, values := KindOf(c.Kind), Values{}
	if _, err := c.guard(); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", networks, err)
	}
	for _, s := range kind.Settings {
		value, err := c.read(s)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", s.Name, err)
		}
		values[s.Name] = value
	}
	return kind, values, nil
}

// read is the value of a setting, from where it says.
func (c *Connection) read(s Setting) (string, error) {
	value := c.Settings[s.Name]
	if s.Secret && strings.HasPrefix(value, encrypted) {
		return c.decrypt(s)
	}
	if name, ok := strings.CutPrefix(value, fromEnv); ok {
		if value = os.Getenv(name); value == "" {
			return "", fmt.Errorf("environment variable %s is not set", name)
		}
		return pasted.Text(value), nil
	}
	name, ok := strings.CutPrefix(value, fromFile)
	if !ok {
		return value, nil
	}
	if !filepath.IsAbs(name) {
		name = filepath.Join(filepath.Dir(c.File), name)
	}
	if info, err := os.Stat(name); err == nil && s.Secret && safefile.Exposed(name, info) {
		return "", fmt.Errorf("%s is readable by other users: set its mode with chmod 600", name)
	}
	b, err := readBounded(name)
	if err != nil {
		return "", err
	}
	if value = pasted.Text(string(b)); value == "" {
		return "", fmt.Errorf("%s is empty", name)
	}
	return value, nil
}

func readBounded(name string) ([]byte, error) { return namedfile.Read(name, maxFile) }

// seal has the key of the data directory that the connection's file is in.
func (c *Connection) seal() (pgsql.Seal, error) {
	dir := filepath.Dir(c.File)
	if GroupOf(c.Kind).Several {
		dir = filepath.Dir(dir)
	}
	data, err := readBounded(filepath.Join(dir, "secrets.json"))
	if err != nil && filepath.Base(dir) == "staged" { // the connection waits for the ledger to go live
		data, err = readBounded(filepath.Join(filepath.Dir(dir), "secrets.json"))
	}
	if err != nil {
		return pgsql.Seal{}, fmt.Errorf("an encrypted secret needs the ledger's secrets.json; elsewhere, use %sPATH or %sNAME: %w", fromFile, fromEnv, err)
	}
	var secrets struct {
		Vault string `json:"vault"`
	}
	err = json.Unmarshal(data, &secrets)
	key, notHex := hex.DecodeString(secrets.Vault)
	if err != nil || notHex != nil || len(key) == 0 {
		return pgsql.Seal{}, errors.New("secrets.json is damaged")
	}
	return pgsql.NewSeal(key, "connections")
}

// encrypt binds a secret to its setting, so that it cannot be moved to one that is sent elsewhere.
func (c *Connection) encrypt(s Setting, secret string) (string, error) {
	seal, err := c.seal()
	if err != nil {
		return "", err
	}
	return encrypted + base64.StdEncoding.EncodeToString(seal.Close(c.Kind+"/"+s.Name, []byte(secret))), nil
}

func (c *Connection) decrypt(s Setting) (string, error) {
	seal, err := c.seal()
	if err != nil {
		return "", err
	}
	sealed, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(c.Settings[s.Name], encrypted))
	if err == nil {
		sealed, err = seal.Open(c.Kind+"/"+s.Name, sealed)
	}
	if err != nil {
		return "", errors.New("the secret is damaged or was encrypted for another ledger: enter it again in the console")
	}
	return string(sealed), nil
}

// guard is nil if the operator chose all of the connection's addresses.
func (c *Connection) guard() (*callout.Guard, error) {
	if c.Networks == "" {
		return nil, nil
	}
	return callout.NewGuard(strings.TrimPrefix(c.Networks, publicNetwork))
}

// Client calls what the connection's guard allows.
func (c *Connection) Client() *http.Client {
	return cmp.Or(c.client(nil), callout.New(callout.Options{}))
}

// client is the given one, else one behind the connection's guard, else nil for the provider's default.
func (c *Connection) client(given *http.Client) *http.Client {
	guard, _ := c.guard() // values has checked it
	if given != nil || guard == nil {
		return given
	}
	return callout.New(callout.Options{Transport: guard.Transport()})
}
