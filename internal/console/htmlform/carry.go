package htmlform

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"io"
	"strings"
)

// Carry encodes a file for a hidden field.
func Carry(content []byte) string {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(content) // a buffer accepts everything
	_ = z.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// Uncarry decodes at most so many bytes of what carry has encoded.
func Uncarry(text string, most int64) ([]byte, error) {
	z, err := gzip.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(text)))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(z, most))
}
