//go:build long

package cli

import (
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// playCustomer follows the address that the demo prints for the customer, and claims the payout.
func (s *running) playCustomer(t *testing.T) {
	if !strings.Contains(s.out.String(), s.url+demo.CustomerPath) {
		t.Fatal("the demo does not print the customer's address")
	}
	read := func(response *http.Response, err error) (address, page string) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode != http.StatusOK {
			t.Fatalf("status %d, %v: %s", response.StatusCode, err, body)
		}
		return response.Request.URL.String(), string(body)
	}
	link, page := read(http.Get(s.url + demo.CustomerPath))
	if again, _ := read(http.Get(s.url + demo.CustomerPath)); again != link || !strings.Contains(page, `name="kind" value="sandbox"`) {
		t.Fatalf("want the same link twice, with the sandbox's button:\n%s", page)
	}
	read(http.PostForm(link, url.Values{"do": {"claim"}, "rail": {"sandbox"}, "kind": {"sandbox"}}))
	poll.For(t, func() error { // a rate-limited response is retried like any other
		response, err := http.Get(link)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		if body, _ := io.ReadAll(response.Body); !strings.Contains(string(body), `data-state="paid"`) {
			return fmt.Errorf("not paid: %s", body)
		}
		return nil
	})
}

// browseLinks follows the links that the demo prints, each of which logs in.
func (s *running) browseLinks(t *testing.T) {
	for link, wanted := range map[string][]string{
		`as=owner`:   {`id="sample"`, `class="chart"`},
		`/cases/\S+`: {`class="complaint"`, "¥7.00"},
		`/replay`:    {"CT481287", "¥20.00"},
		`/report\S+`: {"£19,358.57", "£15,587.30", "24.2%", ">1,524<", ">0.39%<", ">REGENCY CAKESTAND 3 TIER<", "£690.90"},
	} {
		jar, err := cookiejar.New(nil)
		check(t, err)
		response, err := (&http.Client{Jar: jar}).Get(regexp.MustCompile(`http://\S+` + link).FindString(s.out.String()))
		check(t, err)
		page, err := io.ReadAll(response.Body)
		check(t, err)
		check(t, response.Body.Close())
		for _, want := range wanted {
			if !strings.Contains(string(page), want) {
				t.Errorf("the link %s lacks %s: %s", link, want, page)
			}
		}
	}
}
