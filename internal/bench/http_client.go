package bench

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"time"
)

// httpConn speaks HTTP/1.1 over one kept connection, and only as much of it as the
// servers here answer with. Go's own client takes more of a processor than the server
// does, so it would be most of what is measured; this one takes a few microseconds a
// request, and is the same for a ceiling and for what is held against it. It is not
// safe for concurrent use.
type httpConn struct {
	conn   net.Conn
	in     *bufio.Reader
	out    []byte
	answer []byte
}

const (
	// httpPatience bounds a request of a measurement: longer than the server's own
	// deadline, so that the server's answer is what is seen.
	httpPatience = 60 * time.Second
	// answerBuffer holds the whole answer of a request for one payout.
	answerBuffer = 8 << 10
)

func dialHTTP(addr string) (*httpConn, error) {
	conn, err := net.DialTimeout("tcp", addr, httpPatience)
	if err != nil {
		return nil, err
	}
	return &httpConn{conn: conn, in: bufio.NewReaderSize(conn, answerBuffer)}, nil
}

func (c *httpConn) close() { c.conn.Close() }

// post sends a request and reads its answer. head is everything of the request's
// header, line ends included, but for the length of the body and the key (none if
// ""). The answer's body is valid until the next call.
func (c *httpConn) post(head []byte, key, body []byte) (status int, answer []byte, err error) {
	c.out = append(c.out[:0], head...)
	if len(key) > 0 {
		c.out = append(append(append(c.out, "Idempotency-Key: "...), key...), '\r', '\n')
	}
	c.out = strconv.AppendInt(append(c.out, "Content-Length: "...), int64(len(body)), 10)
	c.out = append(append(c.out, "\r\n\r\n"...), body...)
	if _, err := c.conn.Write(c.out); err != nil {
		return 0, nil, err
	}
	return c.read()
}

var errHTTPAnswer = errors.New("unsupported HTTP/1.1 response")

func (c *httpConn) read() (status int, answer []byte, err error) {
	line, err := c.line()
	if err != nil {
		return 0, nil, err
	}
	if len(line) < len("HTTP/1.1 200") || !bytes.HasPrefix(line, []byte("HTTP/1.1 ")) {
		return 0, nil, fmt.Errorf("%w: %q", errHTTPAnswer, line)
	}
	if status, err = strconv.Atoi(string(line[9:12])); err != nil {
		return 0, nil, fmt.Errorf("%w: %q", errHTTPAnswer, line)
	}
	length, chunked := 0, false
	for {
		if line, err = c.line(); err != nil {
			return 0, nil, err
		}
		if len(line) == 0 {
			break
		}
		name, value, _ := bytes.Cut(line, []byte(": "))
		switch string(name) { // as net/http writes them
		case "Content-Length":
			if length, err = strconv.Atoi(string(value)); err != nil {
				return 0, nil, fmt.Errorf("%w: %q", errHTTPAnswer, line)
			}
		case "Transfer-Encoding":
			chunked = true
		}
	}
	c.answer = c.answer[:0]
	if !chunked {
		err = c.take(length)
		return status, c.answer, err
	}
	for {
		if line, err = c.line(); err != nil {
			return 0, nil, err
		}
		n, err := strconv.ParseUint(string(line), 16, 31)
		if err != nil {
			return 0, nil, fmt.Errorf("%w: chunk %q", errHTTPAnswer, line)
		}
		if err := c.take(int(n)); err != nil {
			return 0, nil, err
		}
		if _, err := c.line(); err != nil {
			return 0, nil, err
		}
		if n == 0 {
			return status, c.answer, nil
		}
	}
}

// line is the next line without its end, valid until the next read.
func (c *httpConn) line() ([]byte, error) {
	line, err := c.in.ReadSlice('\n')
	if err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(line[:len(line)-1], []byte("\r")), nil
}

// take adds n bytes to the answer.
func (c *httpConn) take(n int) error {
	at := len(c.answer)
	c.answer = append(c.answer, make([]byte, n)...)
	_, err := io.ReadFull(c.in, c.answer[at:])
	return err
}

// httpConns are so many connections to a server.
type httpConns []*httpConn

func dialAll(addr string, n int) (all httpConns, err error) {
	for range n {
		c, err := dialHTTP(addr)
		if err != nil {
			all.close()
			return nil, fmt.Errorf("connect to the benchmark server: %w", err)
		}
		// One deadline for all its requests: setting one for each costs as much as
		// reading the answer.
		if err := c.conn.SetDeadline(time.Now().Add(time.Hour)); err != nil {
			return nil, err
		}
		all = append(all, c)
	}
	return all, nil
}

func (all httpConns) close() {
	for _, c := range all {
		c.close()
	}
}
