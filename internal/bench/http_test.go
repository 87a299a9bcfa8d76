package bench

import (
	"bufio"
	"strings"
	"testing"
)

// A client that measures must not take a broken answer for a good one.
func TestHTTPClientReadsAnswers(t *testing.T) {
	for text, want := range map[string]struct {
		status int
		body   string
		bad    bool
	}{
		"HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\nok":                                           {201, "ok", false},
		"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\nA\r\n0123456789\r\n0\r\n\r\n": {200, "abc0123456789", false},
		"HTTP/1.1 204 No Content\r\n\r\n":                                                               {204, "", false},
		"HTTP/1.1 201 Created\r\nContent-Length: 3\r\n\r\nok":                                           {bad: true},
		"HTTP/1.1 201 Created\r\nContent-Length: x\r\n\r\nok":                                           {bad: true},
		"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n":                                   {bad: true},
		"HTTP/1.0 200 OK\r\n\r\n":                                                                       {bad: true},
		"":                                                                                              {bad: true},
		"HTTP/1.1 2":                                                                                    {bad: true},
	} {
		status, body, err := readAnswer(t, text)
		if (err != nil) != want.bad || !want.bad && (status != want.status || body != want.body) {
			t.Errorf("%q was read as %d %q, %v", text, status, body, err)
		}
	}
}

func readAnswer(t *testing.T, text string) (int, string, error) {
	t.Helper()
	c := &httpConn{in: bufio.NewReader(strings.NewReader(text))}
	status, body, err := c.read()
	return status, string(body), err
}
