package qr

import (
	"bytes"
	"image/png"
	"strings"
	"testing"
)

func TestPNG(t *testing.T) {
	b, err := PNG("HELLO")
	if err != nil {
		t.Fatal(err)
	}
	img, err := png.Decode(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := img.Bounds().Dx(), (21+2*4)*modulePixels; got != want {
		t.Fatalf("a version 1 code is %d pixels wide, want %d", got, want)
	}
	// The diagonal crosses the quiet zone, the finder pattern and its separator.
	diagonal := ""
	for i := range 12 {
		red, _, _, _ := img.At(i*modulePixels, i*modulePixels).RGBA()
		diagonal += map[bool]string{true: "#", false: "."}[red == 0]
	}
	if want := "....#.###.#."; diagonal != want {
		t.Errorf("diagonal is %s, want %s", diagonal, want)
	}
}

func TestTooLong(t *testing.T) {
	if _, err := DataURL(strings.Repeat("secret", 1000)); err == nil || strings.Contains(err.Error(), "secret") {
		t.Errorf("got %v, want an error without the text", err)
	}
}
