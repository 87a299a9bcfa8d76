package settings

import (
	"errors"
	"net/url"
)

// checkPeer is about the address alone: nobody need listen there yet.
func checkPeer(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.Path != "" && u.Path != "/" || u.RawQuery != "" || u.User != nil {
		return errors.New("must be https://HOST:PORT, or http://127.0.0.1:PORT for a node on the same machine")
	}
	return nil
}
