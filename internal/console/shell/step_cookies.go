package shell

import (
	"bytes"
	"cmp"
	"compress/flate"
	"context"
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
	"sync"
	"time"
)

// A step may hold a typed account, and the next request may go to another node. So each step is a
// cookie of its own, encrypted under the login's token. The address has only its ID, which is a
// hash of its form's key and a random part. A step that does not fit is in the StepStore, under a
// further key that only its cookie has.
const StepParameter, StepCookie = "step", "amends_step_"

// Limits of steps.
const (
	// StepLife covers a talk with the customer in the middle of a payout.
	StepLife = 30 * time.Minute
	// stepsRoom is what the token and all steps may take together: proxies refuse a header of 8 KB.
	stepsRoom = 7_000
)

var errNoRoom = errors.New("the step does not fit into a cookie")

// sealedStep is the content of a step's cookie.
type sealedStep struct {
	Step  *keptStep
	Until time.Time
	// Secret is set if the StepStore has the step. Step is then what to show if the store has lost it.
	Secret string `json:",omitempty"`
}

// WithoutStep returns the request for the page itself, and the ID of the step that its address named.
func WithoutStep(r *http.Request) (*http.Request, string) {
	id := r.URL.Query().Get(StepParameter)
	if id == "" {
		return r, ""
	}
	parts := slices.DeleteFunc(strings.Split(r.URL.RawQuery, "&"), func(part string) bool { return strings.HasPrefix(part, StepParameter+"=") })
	r = r.Clone(r.Context())
	r.URL.RawQuery = strings.Join(parts, "&")
	return r, id
}

// stepCipher is good for one step of one login. secret is "" for a cookie.
func stepCipher(r *http.Request, id, secret string) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, []byte(loginToken(r)+secret), []byte(id), "console step", 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// seal compresses and encrypts a step of the page at a path.
func (s sealedStep) seal(r *http.Request, path, id, secret string) ([]byte, error) {
	var packed bytes.Buffer
	packer, _ := flate.NewWriter(&packed, flate.DefaultCompression) // the level is valid
	err := json.NewEncoder(packer).Encode(s)
	aead, failed := stepCipher(r, id, secret)
	if err := errors.Join(err, packer.Close(), failed); err != nil {
		return nil, err
	}
	return aead.Seal(nil, nil, packed.Bytes(), []byte(path)), nil
}

// openStep reverses seal. It returns nil unless the step is for the request's page and login.
func openStep(r *http.Request, id, secret string, sealed []byte) *sealedStep {
	aead, err := stepCipher(r, id, secret)
	if err != nil {
		return nil
	}
	packed, err := aead.Open(nil, nil, sealed, []byte(r.URL.Path))
	if err != nil {
		return nil
	}
	var s sealedStep
	if json.NewDecoder(flate.NewReader(bytes.NewReader(packed))).Decode(&s) != nil {
		return nil
	}
	return &s
}

// stepValue returns the value of a step's cookie, and stores the step if it needs more than room.
func stepValue(v *Visit, path, id string, s *keptStep, room int) (string, error) {
	content := sealedStep{Step: s, Until: v.Console.Now().Add(StepLife)}
	inCookie := func() (string, error) {
		sealed, err := content.seal(v.Request, path, id, "")
		value := base64.RawURLEncoding.EncodeToString(sealed)
		if len(value) > room {
			return "", errNoRoom
		}
		return value, err
	}
	if len(s.Form) <= maxStepForm {
		if value, err := inCookie(); !errors.Is(err, errNoRoom) {
			return value, err
		}
	}
	secret := rand.Text()
	whole, err := content.seal(v.Request, path, id, secret)
	if err != nil {
		return "", err
	}
	content.Step = s.withoutEntries(v)
	if err := v.Console.Options.Steps.Put(v.Context(), id, whole, StepLife); err != nil {
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot store a step", "page", v.Page.Name, "error", err)
	} else {
		content.Secret = secret
	}
	return inCookie()
}

// writeStep gives the browser a step of the page at an address, and adds its ID to that address.
func (v *Visit) writeStep(to *url.URL, s *keptStep) error {
	if loginToken(v.Request) == "" {
		return errNoRoom
	}
	room := stepsRoom - len(loginToken(v.Request)) - len(TokenOf(v.Request))
	id := HashOf(s.Key) + rand.Text()[:8]
	value, err := stepValue(v, to.Path, id, s, min(room, CookieRoom))
	if err != nil {
		return err
	}
	k := Cookie(v.Request, StepCookie+id, value)
	room -= len(k.Name) + len(k.Value)
	for _, old := range slices.Backward(stepCookies(v.Request)) { // browsers send the oldest first
		if v.droppedSteps[old.Name] {
			continue
		}
		if room -= len(old.Name) + len(old.Value); room < 0 {
			dropCookie(v.Writer, v.Request, old.Name)
		}
	}
	k.MaxAge = int(StepLife / time.Second)
	http.SetCookie(v.Writer, k)
	to.RawQuery = strings.TrimPrefix(to.RawQuery+"&"+StepParameter+"="+id, "&")
	return nil
}

// maxStepForm saves compressing a form twice that cannot fit into a cookie, such as one with photos.
const maxStepForm = 64 << 10

// readStep returns nil unless the browser has this step for this page and login, and it has not expired.
func (c *Console) readStep(r *http.Request, id string) *keptStep {
	k, err := CookieOf(r, StepCookie+id)
	if err != nil || loginToken(r) == "" {
		return nil
	}
	sealed, _ := base64.RawURLEncoding.DecodeString(k.Value) // what is damaged does not open
	content := openStep(r, id, "", sealed)
	if content == nil || c.Now().After(content.Until) {
		return nil
	}
	if content.Secret == "" {
		return content.Step
	}
	stored, err := c.Options.Steps.Get(r.Context(), id)
	if err != nil {
		c.Options.Log.WarnContext(r.Context(), "console: cannot read a step", "path", r.URL.Path, "error", err)
	}
	return cmp.Or(openStep(r, id, content.Secret, stored), content).Step
}

// stepCookies are those of this ledger: see cookieName.
func stepCookies(r *http.Request) []*http.Cookie {
	return slices.DeleteFunc(r.Cookies(), func(k *http.Cookie) bool {
		name, _, _ := strings.Cut(k.Name, "-")
		return !strings.HasPrefix(name, StepCookie) || k.Name != cookieName(r, name)
	})
}

func dropCookie(w http.ResponseWriter, r *http.Request, wholeName string) {
	k := Cookie(r, "", "")
	k.Name, k.MaxAge = wholeName, -1
	http.SetCookie(w, k)
}

// dropSentSteps ends the steps that led to the submitted form, once it is answered. Back then shows
// the page as it is now, and not a question about a payout that has been made.
func (v *Visit) dropSentSteps() {
	if v.Method != http.MethodPost || !usesSteps(v.Request) {
		return
	}
	v.droppedSteps = map[string]bool{}
	for _, k := range stepCookies(v.Request) {
		if strings.HasPrefix(k.Name, StepCookie+HashOf(v.PostFormValue("key"))) || k.Name == cookieName(v.Request, StepCookie+v.stepID) {
			v.droppedSteps[k.Name] = true
			dropCookie(v.Writer, v.Request, k.Name)
		}
	}
}

// StepStoreRoom is how many bytes a StepStore needs: a dozen forms of the largest size, or about a
// hundred with a phone's photo. A step that is deleted early costs only its entries.
const StepStoreRoom = 64 << 20

// StepStore holds the steps that are too large for a cookie, such as those with photos. They are
// encrypted, and only the browser has the key.
type StepStore interface {
	// Put stores content under a new ID. It may be deleted at any time, and is not needed after life.
	Put(ctx context.Context, id string, content []byte, life time.Duration) error
	// Get returns nil if the content is gone.
	Get(ctx context.Context, id string) ([]byte, error)
}

// memorySteps is the StepStore of a single node.
type memorySteps struct {
	now func() time.Time

	mu    sync.Mutex
	steps []storedStep // oldest first
	size  int
}

type storedStep struct {
	id      string
	content []byte
	expires time.Time
}

func (m *memorySteps) Put(_ context.Context, id string, content []byte, life time.Duration) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	m.steps = append(m.steps, storedStep{id, content, now.Add(life)})
	m.size += len(content)
	gone := 0
	for _, s := range m.steps {
		if m.size <= StepStoreRoom && now.Before(s.expires) {
			break
		}
		m.size -= len(s.content)
		gone++
	}
	m.steps = slices.Delete(m.steps, 0, gone)
	return nil
}

func (m *memorySteps) Get(_ context.Context, id string) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if i := slices.IndexFunc(m.steps, func(s storedStep) bool { return s.id == id }); i >= 0 {
		return m.steps[i].content, nil
	}
	return nil, nil
}
