package console

import (
	"bytes"
	"compress/flate"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// A step may hold a typed account, and the next request may go to another node. So each step is a
// cookie of its own, encrypted under the login's token. The address has only its ID, which is a
// hash of its form's key and a random part.
const stepParameter, stepCookie = "step", "amends_step_"

const (
	// stepLife covers a talk with the customer in the middle of a payout.
	stepLife = 30 * time.Minute
	// stepsRoom is what the token and all steps may take together: proxies refuse a header of 8 KB.
	stepsRoom = 7_000
)

var errNoRoom = errors.New("the step does not fit into a cookie")

// sealedStep is the content of a step's cookie.
type sealedStep struct {
	Step  *keptStep
	Until time.Time
}

// withoutStep returns the request for the page itself, and the ID of the step that its address named.
func withoutStep(r *http.Request) (*http.Request, string) {
	id := r.URL.Query().Get(stepParameter)
	if id == "" {
		return r, ""
	}
	parts := slices.DeleteFunc(strings.Split(r.URL.RawQuery, "&"), func(part string) bool { return strings.HasPrefix(part, stepParameter+"=") })
	r = r.Clone(r.Context())
	r.URL.RawQuery = strings.Join(parts, "&")
	return r, id
}

// stepCipher is good for one step of one login.
func stepCipher(r *http.Request, id string) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, []byte(loginToken(r)), []byte(id), "console step", 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// writeStep gives the browser a step of the page at an address, and adds its ID to that address.
func (v *visit) writeStep(to *url.URL, s *keptStep) error {
	room := stepsRoom - len(loginToken(v.Request)) - len(tokenOf(v.Request))
	if loginToken(v.Request) == "" || len(s.Form) > maxStepForm {
		return errNoRoom
	}
	var packed bytes.Buffer
	packer, _ := flate.NewWriter(&packed, flate.DefaultCompression) // the level is valid
	err := json.NewEncoder(packer).Encode(sealedStep{s, v.c.now().Add(stepLife)})
	id := hashOf(s.Key) + rand.Text()[:8]
	aead, failed := stepCipher(v.Request, id)
	if err := errors.Join(err, packer.Close(), failed); err != nil {
		return err
	}
	k := cookie(v.Request, stepCookie+id, base64.RawURLEncoding.EncodeToString(aead.Seal(nil, nil, packed.Bytes(), []byte(to.Path))))
	if len(k.Value) > min(room, cookieRoom) {
		return errNoRoom
	}
	room -= len(k.Name) + len(k.Value)
	for _, old := range slices.Backward(stepCookies(v.Request)) { // browsers send the oldest first
		if v.droppedSteps[old.Name] {
			continue
		}
		if room -= len(old.Name) + len(old.Value); room < 0 {
			dropCookie(v.w, v.Request, old.Name)
		}
	}
	k.MaxAge = int(stepLife / time.Second)
	http.SetCookie(v.w, k)
	to.RawQuery = strings.TrimPrefix(to.RawQuery+"&"+stepParameter+"="+id, "&")
	return nil
}

// maxStepForm saves compressing a form that cannot fit, such as one with photos.
const maxStepForm = 64 << 10

// readStep returns nil unless the browser has this step for this page and login, and it has not expired.
func (c *Console) readStep(r *http.Request, id string) *keptStep {
	k, err := cookieOf(r, stepCookie+id)
	if err != nil || loginToken(r) == "" {
		return nil
	}
	sealed, _ := base64.RawURLEncoding.DecodeString(k.Value) // what is damaged does not open
	aead, err := stepCipher(r, id)
	if err != nil {
		return nil
	}
	packed, err := aead.Open(nil, nil, sealed, []byte(r.URL.Path))
	if err != nil {
		return nil
	}
	var content sealedStep
	if json.NewDecoder(flate.NewReader(bytes.NewReader(packed))).Decode(&content) != nil || c.now().After(content.Until) {
		return nil
	}
	return content.Step
}

// stepCookies are those of this ledger: see cookieName.
func stepCookies(r *http.Request) []*http.Cookie {
	return slices.DeleteFunc(r.Cookies(), func(k *http.Cookie) bool {
		name, _, _ := strings.Cut(k.Name, "-")
		return !strings.HasPrefix(name, stepCookie) || k.Name != cookieName(r, name)
	})
}

func dropCookie(w http.ResponseWriter, r *http.Request, wholeName string) {
	k := cookie(r, "", "")
	k.Name, k.MaxAge = wholeName, -1
	http.SetCookie(w, k)
}

// dropSentSteps ends the steps that led to the submitted form, once it is answered. Back then shows
// the page as it is now, and not a question about a payout that has been made.
func (v *visit) dropSentSteps() {
	if v.Method != http.MethodPost || !usesSteps(v.Request) {
		return
	}
	v.droppedSteps = map[string]bool{}
	for _, k := range stepCookies(v.Request) {
		if strings.HasPrefix(k.Name, stepCookie+hashOf(v.PostFormValue("key"))) || k.Name == cookieName(v.Request, stepCookie+v.stepID) {
			v.droppedSteps[k.Name] = true
			dropCookie(v.w, v.Request, k.Name)
		}
	}
}
