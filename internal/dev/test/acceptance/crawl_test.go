//go:build long

package acceptance

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// TestCrawl plants a marked value of each class of data in two merchants, and then calls every
// operation of the served OpenAPI document, every console page and the claim pages as every role.
// No response may hold a value that the caller may not read, and each value must be found by
// somebody who may. The classes are the table in docs/operating/security.md.
func TestCrawl(t *testing.T) {
	if testing.Short() {
		t.Skip("sends thousands of requests to a real service")
	}
	c := startCrawl(t)
	operations := c.operations()
	c.each(func(who *reader) { c.callAll(who, operations, true) })
	c.downloadExports()
	c.probeSearches(operations)
	c.crawlConsole()
	c.crawlClaimPages()
	c.checkDeliveries()
	for _, who := range c.readers { // last, since they change what was planted
		c.callAll(who, operations, false)
	}
	c.checkCoverage(operations)
}

// A reader is a caller of the crawl. Its kind is a column of the documented table.
type reader struct {
	kind     string
	role     string
	subject  string
	merchant string // that its token is bound to
	actor    string // for Amends-Actor
	token    string
}

func (r *reader) String() string {
	return strings.TrimSpace(fmt.Sprint(r.kind, " (", r.role, "/", r.subject, " of ", cmp.Or(r.merchant, "all"), ") ", r.actor))
}

// Kinds of readers. The unauthorized are anonymous callers, processors, and agents without permissions.
const (
	unauthorized = "unauthorized"
	customer     = "customer"
	agent        = "agent"
	owner        = "owner"
	finance      = "finance"
	auditor      = "auditor"
	platform     = "platform"
)

// A class says who may read a kind of data, within the merchants that their token covers.
type class struct {
	name  string
	kinds []string
	wide  bool     // only with a token for all merchants
	only  []string // operations that may return it; nil: any
	inLog bool     // also readable by finance for all merchants, which reads the whole log
}

var (
	staff   = []string{agent, owner, finance, auditor, platform}
	keepers = []string{owner, finance, auditor, platform}
	reveals = []string{"reveal-personal-data", "reveal-evidence", "export-person"}

	personalData   = class{name: "personal data", kinds: []string{auditor}, only: reveals}
	customerData   = class{name: "customer accounts", kinds: []string{owner, auditor}, only: reveals}
	sharedRecords  = class{name: "what the customer is told", kinds: append([]string{customer}, staff...)}
	records        = class{name: "records", kinds: staff}
	caseStatements = class{name: "statements in cases", kinds: append([]string{customer}, keepers...)}
	oversight      = class{name: "oversight", kinds: keepers}
	attachments    = class{name: "attachments of cases", kinds: []string{owner, auditor, platform}}
	logins         = class{name: "logins", kinds: []string{owner, auditor, platform}, inLog: true}
	statementFiles = class{name: "statement files", kinds: []string{finance, auditor, platform}, wide: true}
	claimLinks     = class{name: "claim links", kinds: []string{customer, platform}}
	secrets        = class{name: "secrets", kinds: keepers, only: []string{planting}}
)

// planting stands for the requests that plant the values: a secret is returned only to its creator.
const planting = "planting"

// A marker is a planted value.
type marker struct {
	class
	what, value, merchant string
	foundBy               string // a reader who may read it, and did
}

func (m *marker) readableBy(who *reader, where string) bool {
	if m.inLog && who.kind == finance && who.merchant == "" {
		return true
	}
	return slices.Contains(m.kinds, who.kind) && (who.merchant == "" || who.merchant == m.merchant && !m.wide) &&
		(m.only == nil || slices.Contains(m.only, where))
}

type crawl struct {
	*installation
	url     string
	readers []*reader // the least privileged first
	shops   map[string]*plantedShop
	markers []*marker

	mu        sync.Mutex
	leaks     map[string]bool
	succeeded map[string]bool   // operations and console pages that answered somebody with 2xx
	delivered map[string][]byte // to each merchant's webhook
}

// each runs fn for all readers at once.
func (c *crawl) each(fn func(*reader)) {
	var all sync.WaitGroup
	for _, who := range c.readers {
		all.Go(func() { fn(who) })
	}
	all.Wait()
}

type response struct {
	status int
	header http.Header
	body   []byte
}

// call sends a request as a reader, and checks the response. A body that is not a string is sent as JSON.
func (c *crawl) call(who *reader, where, method, path string, body any, headers ...string) response {
	text, isText := body.(string)
	if !isText && body != nil {
		encoded, _ := json.Marshal(body) // maps and strings
		text = string(encoded)
	}
	r := c.request(method, path, text)
	if who.token != "" {
		r.Header.Set("Authorization", "Bearer "+who.token)
	}
	if who.actor != "" {
		r.Header.Set("Amends-Actor", who.actor)
	}
	if method != http.MethodGet {
		r.Header.Set("Idempotency-Key", client.NewKey())
	}
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	for pair := range slices.Chunk(headers, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	return c.send(http.DefaultClient, who, where, r, text)
}

func (c *crawl) request(method, path, body string) *http.Request {
	r, err := http.NewRequest(method, c.url+path, strings.NewReader(body))
	if err != nil {
		panic(err) // the test built the path
	}
	return r
}

// send checks the response, with its headers. Errors are reported, and give status 0.
func (c *crawl) send(over *http.Client, who *reader, where string, r *http.Request, sent string) (got response) {
	ctx, cancel := context.WithTimeout(c.t.Context(), poll.Timeout)
	defer cancel()
	res, err := over.Do(r.WithContext(ctx))
	if err == nil {
		defer res.Body.Close()
		got.status, got.header = res.StatusCode, res.Header
		got.body, err = io.ReadAll(res.Body)
	}
	if err != nil || got.status == http.StatusTooManyRequests || got.status == http.StatusUnauthorized && who.token != "" && where != "log-in" {
		c.t.Errorf("%s %s as %s was not answered: %d %v %.200s", r.Method, r.URL.Path, who, got.status, err, got.body)
	}
	if got.status/100 == 2 {
		c.mu.Lock()
		c.succeeded[where] = true
		c.mu.Unlock()
	}
	c.check(who, where, r.Method+" "+r.URL.RequestURI()+" "+sent, append(fmt.Append(nil, got.header), unpacked(got.body)...))
	return got
}

// check looks for markers in what a reader has received. Those that it sent itself do not count.
func (c *crawl) check(who *reader, where, sent string, received []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.markers {
		at := bytes.Index(received, []byte(m.value))
		switch leak := fmt.Sprint(where, who, m.what, m.merchant); {
		case at < 0 || strings.Contains(sent, m.value):
		case m.readableBy(who, where):
			m.foundBy = who.String()
		case !c.leaks[leak]:
			c.leaks[leak] = true
			c.t.Errorf("%s shows %s the %s of %s (%s)\n\t%.200s\n\t%q", where, who, m.what, m.merchant, m.name, sent, received[max(at-60, 0):min(at+40, len(received))])
		}
	}
}

var base64Text = regexp.MustCompile(`[A-Za-z0-9+/]{20,}`)

// unpacked appends what a body holds in a ZIP file, such as a spreadsheet, or in base64.
func unpacked(body []byte) []byte {
	all := slices.Clone(body)
	if files, err := zip.NewReader(bytes.NewReader(body), int64(len(body))); err == nil {
		for _, file := range files.File {
			if r, err := file.Open(); err == nil {
				content, _ := io.ReadAll(r) // a marker that is lost here is missed by the positive controls
				all = append(all, content...)
			}
		}
	}
	for _, text := range base64Text.FindAll(body, -1) {
		all, _ = base64.RawStdEncoding.AppendDecode(all, text) // other long words give noise
	}
	return all
}

// checkCoverage fails if the crawl could have missed a leak.
func (c *crawl) checkCoverage(operations []operation) {
	for _, m := range c.markers {
		if m.foundBy == "" {
			c.t.Errorf("nobody who may read the %s of %s found it", m.what, m.merchant)
		}
	}
	for _, op := range operations {
		if why, excused := neverSucceeds[op.ID]; op.reads() && len(op.Roles) > 0 && c.succeeded[op.ID] == excused {
			c.t.Errorf("%s: succeeded for somebody: %t, but neverSucceeds says %q. Plant what it reads in crawl_plant_test.go, or correct its example in %s", op.ID, c.succeeded[op.ID], why, examplesFile)
		}
	}
	for _, who := range c.readers { // send reports a token that a request has ended
		c.call(who, "get-caller", http.MethodGet, "/v1/caller", nil)
	}
}
