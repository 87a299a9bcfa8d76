package bucket

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

func TestStalledRequestIsRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		keys := map[string]string{"AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret"}
		b, err := Open("s3://backups?endpoint=http://127.0.0.1:1", func(name string) string { return keys[name] })
		if err != nil {
			t.Fatal(err)
		}
		dialed := 0
		b.(*s3).transport.DialContext = func(context.Context, string, string) (net.Conn, error) {
			client, server := net.Pipe()
			dialed++
			go func(responds bool) {
				if r, err := http.ReadRequest(bufio.NewReader(server)); err == nil && responds {
					io.Copy(io.Discard, r.Body)
					io.WriteString(server, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
				}
				io.Copy(io.Discard, server)
			}(dialed > 1)
			return client, nil
		}
		start := time.Now()
		if err := b.Put(t.Context(), "head", []byte("content")); err != nil || dialed != 2 || time.Since(start) > 3*time.Second {
			t.Errorf("%d connections in %v: %v", dialed, time.Since(start), err)
		}
	})
}
