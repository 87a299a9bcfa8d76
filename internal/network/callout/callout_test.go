package callout

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/network/port"
)

// A redirect is an answer like another: what was asked does not go along.
func TestRedirectsAreNotFollowed(t *testing.T) {
	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("the order went on to where an answer pointed")
	}))
	defer elsewhere.Close()
	server := httptest.NewServer(http.RedirectHandler(elsewhere.URL, http.StatusTemporaryRedirect))
	defer server.Close()
	answer, err := New(Options{}).Post(server.URL, "text/plain", strings.NewReader("signed order"))
	if err != nil || answer.StatusCode != http.StatusTemporaryRedirect {
		t.Fatalf("%+v, %v", answer, err)
	}
	answer.Body.Close()
}

func TestAnswersEnd(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/never" {
			w.WriteHeader(http.StatusOK)
			w.(http.Flusher).Flush()
			<-r.Context().Done()
			return
		}
		io.WriteString(w, strings.Repeat("x", 100))
	}))
	defer server.Close()
	for _, tt := range []struct {
		bytes int64
		want  error
	}{{100, nil}, {99, ErrTooLong}, {1, ErrTooLong}} {
		answer, err := New(Options{Bytes: tt.bytes}).Get(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(answer.Body)
		answer.Body.Close()
		if !errors.Is(err, tt.want) || err == nil && len(b) != 100 {
			t.Errorf("at most %d bytes: %d, %v", tt.bytes, len(b), err)
		}
	}
	answer, err := New(Options{Timeout: 50 * time.Millisecond}).Get(server.URL + "/never")
	if err == nil {
		_, err = io.ReadAll(answer.Body)
		answer.Body.Close()
	}
	if err == nil {
		t.Error("an answer that never ends is waited for")
	}
}

func TestAddresses(t *testing.T) {
	for text, want := range map[string]string{
		"https://bank.example/api/": "https://bank.example/api", " https://bank.example ": "https://bank.example",
		"http://127.0.0.1:8790": "http://127.0.0.1:8790", "http://localhost:8790/": "http://localhost:8790", "http://[::1]:1/x": "http://[::1]:1/x",
		"http://bank.example": "", "http://10.0.0.1": "", "ftp://bank.example": "", "bank.example": "", "https://user:secret@bank.example": "",
		"https://bank.example?token=secret": "", "https://": "", "": "", "http://localhost.bank.example": "", "https://secret\x7f": "",
	} {
		got, err := Address(text)
		if got != want || (err == nil) != (want != "") || err != nil && strings.Contains(err.Error(), "secret") {
			t.Errorf("%q is %q, %v", text, got, err)
		}
	}
	// A client refuses also what did not go through Address.
	if _, err := New(Options{Transport: never{t}}).Get("http://bank.example/"); err == nil {
		t.Error("an order goes out in the clear")
	}
}

type never struct{ t *testing.T }

func (n never) RoundTrip(*http.Request) (*http.Response, error) {
	n.t.Error("it was sent")
	return nil, errors.New("never")
}

func TestCauseNamesNoAddress(t *testing.T) {
	_, err := New(Options{}).Get("http://" + port.Of(t).Address() + "/payments/of-bea")
	if err == nil || strings.Contains(Cause(err).Error(), "bea") {
		t.Errorf("%v", Cause(err))
	}
}

// answers serves each connection one answer as it is, and hangs up when told to.
func answers(t *testing.T, text string) (address string, hangUp func()) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	said := make(chan struct{})
	var once sync.Once
	hangUp = func() { once.Do(func() { close(said) }) }
	t.Cleanup(func() { l.Close(); hangUp() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			if _, err := http.ReadRequest(bufio.NewReader(c)); err == nil {
				io.WriteString(c, text)
			}
			<-said
			c.Close()
		}
	}()
	return "http://" + l.Addr().String(), hangUp
}

// What can't be read of an answer may repeat the order.
func TestCauseRepeatsNoAnswer(t *testing.T) {
	const ok = "HTTP/1.1 200 OK\r\n"
	for text, want := range map[string]string{
		"<p>no +8613800138000</p>\r\n\r\n":                                              "malformed HTTP",
		ok + "no \\\"+8613800138000\\\"\r\n\r\n":                                        "malformed MIME header",
		ok + "Content-Length: 13800138000.\r\n\r\n":                                     "bad Content-Length",
		"HTTP/1.1 302 Found\r\nLocation: http://h/%zz?to=13800138000\r\n\r\n":           "failed to parse Location header",
		ok + "Transfer-Encoding: chunked\r\nTrailer: X\r\n\r\n0\r\n13800138000\r\n\r\n": "malformed MIME header",
	} {
		address, hangUp := answers(t, text)
		answer, err := New(Options{}).Get(address)
		if err == nil {
			_, err = io.ReadAll(answer.Body)
			answer.Body.Close()
		}
		hangUp()
		if got := fmt.Sprint(Cause(err)); strings.Contains(got, "13800138000") || !strings.Contains(got, want) {
			t.Errorf("of %q it tells %s", text, got)
		}
	}
}

// A provider that counts characters for bytes sends more than it says.
func TestLogRepeatsNoAnswer(t *testing.T) {
	before, writer, flags := slog.Default(), log.Writer(), log.Flags()
	t.Cleanup(func() { slog.SetDefault(before); log.SetOutput(writer); log.SetFlags(flags) })
	out := make(told, 8)
	SetLogger(slog.New(slog.NewTextHandler(out, nil)))
	address, hangUp := answers(t, "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n{\"name\":\"李四\",\"to\":\"13800138000\"}")
	answer, err := New(Options{}).Get(address)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadAll(answer.Body); err != nil {
		t.Error(err)
	}
	answer.Body.Close()
	hangUp()
	if line := <-out; strings.Contains(line, "13800138000") || !strings.Contains(line, "Unsolicited response") {
		t.Errorf("the log says %s", line)
	}
	log.Print(`some "other" line`)
	if line := <-out; !strings.Contains(line, "other") {
		t.Errorf("the log says %s", line)
	}
}

type told chan string

func (t told) Write(line []byte) (int, error) {
	t <- string(line)
	return len(line), nil
}
