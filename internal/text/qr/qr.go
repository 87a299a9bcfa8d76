// Package qr draws QR codes.
package qr

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"html/template"
	"image"
	"image/color"
	"image/png"

	"github.com/boombuler/barcode/qr"
)

const (
	// quietZone is the white border, in modules, that ISO/IEC 18004 requires. Without it,
	// scanners miss a code on a dark page.
	quietZone = 4
	// modulePixels makes a link of 100 characters about 300 pixels wide.
	modulePixels = 6
)

// PNG returns the QR code of text as a black and white image. It fails for a text of more than
// about 2,300 bytes.
func PNG(text string) ([]byte, error) {
	code, err := qr.Encode(text, qr.M, qr.Auto)
	if err != nil { // the library's message repeats the text, which may be a secret
		return nil, fmt.Errorf("a text of %d bytes does not fit a QR code", len(text))
	}
	modules := code.Bounds().Dx()
	side := (modules + 2*quietZone) * modulePixels
	img := image.NewPaletted(image.Rect(0, 0, side, side), color.Palette{color.White, color.Black})
	const border = quietZone * modulePixels
	for y := range modules * modulePixels {
		for x := range modules * modulePixels {
			if red, _, _, _ := code.At(x/modulePixels, y/modulePixels).RGBA(); red == 0 {
				img.SetColorIndex(border+x, border+y, 1)
			}
		}
	}
	var b bytes.Buffer
	if err := png.Encode(&b, img); err != nil {
		return nil, fmt.Errorf("encode QR code: %w", err)
	}
	return b.Bytes(), nil
}

// DataURL returns the image of PNG as the src of an img element.
func DataURL(text string) (template.URL, error) {
	b, err := PNG(text)
	if err != nil {
		return "", err
	}
	return template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(b)), nil
}
