package claimpage

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// sessionLife is enough to type a name and confirm.
const sessionLife = 30 * time.Minute

// session is what a browser carries to a provider and back, in an encrypted cookie.
type session struct {
	Token   string
	Rail    string    `json:",omitempty"` // whose OAuth was started
	State   string    `json:",omitempty"` // that the callback must have
	Account string    `json:",omitempty"` // the ID that the provider has vouched for
	Expires time.Time `json:",omitzero"`
}

func cookieCipher(secret []byte) (cipher.AEAD, error) {
	if len(secret) == 0 {
		return nil, errors.New("claim pages: the secret is missing")
	}
	key, err := hkdf.Key(sha256.New, secret, nil, "amends claim page cookie v1", 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// cookie is Lax because the callback comes from the provider's site. Over TLS its prefix keeps other
// hosts of the domain from setting it.
func (v *visit) cookie(name, value string, life time.Duration) *http.Cookie {
	secure := strings.HasPrefix(v.o.Claims.BaseURL(), "https:")
	if base, err := url.Parse(v.o.Claims.BaseURL()); err == nil && base.Port() != "" { // browsers share cookies among ports
		name += "_" + base.Port()
	}
	if name = "amends_claim_" + name; secure {
		name = "__Host-" + name
	}
	return &http.Cookie{Name: name, Value: value, Path: "/", MaxAge: int(life / time.Second), Secure: secure, HttpOnly: true, SameSite: http.SameSiteLaxMode}
}

// cookieValue is "" for a cookie that is missing.
func (v *visit) cookieValue(name string) string {
	c, err := v.r.Cookie(v.cookie(name, "", 0).Name)
	if err != nil {
		return ""
	}
	return c.Value
}

func (v *visit) saveSession(s session) error {
	s.Token, s.Expires = v.token, v.now.Add(sessionLife)
	plain, err := json.Marshal(s)
	if err == nil {
		http.SetCookie(v.w, v.cookie("session", base64.RawURLEncoding.EncodeToString(v.cookies.Seal(nil, nil, plain, nil)), sessionLife))
	}
	return err
}

// session is the browser's session, or the zero one. On a page with a token it must be of that link.
func (v *visit) session() (s session) {
	sealed, err := base64.RawURLEncoding.DecodeString(v.cookieValue("session"))
	if err != nil {
		return session{}
	}
	plain, err := v.cookies.Open(nil, nil, sealed, nil)
	if err != nil || json.Unmarshal(plain, &s) != nil || v.now.After(s.Expires) || v.token != "" && s.Token != v.token {
		return session{}
	}
	return s
}

// resume gives a page without a token that of the browser's session.
func (v *visit) resume() (session, error) {
	s := v.session()
	if v.token = s.Token; v.token == "" {
		return s, errNoSession
	}
	return s, nil
}
