//go:build long

package main

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/chromepath"
)

// camera is a browser without a window.
type camera struct {
	context.Context
	service string // its address
	folder  string // of the pictures
}

// patience bounds one picture.
const patience = 30 * time.Second

// openCamera starts Chromium. Close it with the function that comes back.
func openCamera(ctx context.Context, service, folder string) (*camera, func(), error) {
	path, err := chromepath.Find()
	if err != nil {
		return nil, nil, err
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.Flag("hide-scrollbars", true))
	ctx, stop := chromedp.NewExecAllocator(ctx, options...)
	ctx, end := chromedp.NewContext(ctx)
	return &camera{ctx, service, folder}, func() { end(); stop() }, chromedp.Do(ctx)
}

// shot is one picture.
type shot struct {
	name  string
	as    string // a login of the demo
	page  string
	lang  string // default en
	width int64  // default a desk's
	dark  bool
	whole bool // down to the end of the page
	paper bool // as it is printed
	// act does something on the page before; nil does nothing.
	act func(context.Context, *camera) error
}

// still sets the numbers of payouts, which differ in each run, and takes the focus from the field that was typed in.
// Times stay, because the sample shop's earlier days follow today's.
const still = `(() => {
	const today = Date.now() - 3 * 24 * 3600 * 1000;
	const title = document.querySelector('h1');
	title.textContent = title.textContent.replace(/P[0-9A-Z]{20}/, 'P2V7K9M4X1QRT8WY6ZJ3N');
	document.querySelectorAll('main tbody a').forEach((a, i) => { // of today: the year of real orders has its own numbers
		const time = a.closest('tr').querySelector('time');
		if (time && Date.parse(time.dateTime) > today && /^P[0-9A-Z]{20}$/.test(a.textContent)) a.textContent = 'P2V7K9M4X1QRT8WY6ZJ3' + (i % 10);
	});
	document.activeElement?.blur();
	return true;
})()`

// maxBytes bounds a picture: each is in the repository for ever.
const maxBytes = 150 << 10

// Widths of the screens that pages are made for.
const (
	phone = 390
	desk  = 1280
)

// take takes a picture of a page as somebody sees it who has just logged in.
func (c *camera) take(s *shot) error {
	ctx, end := chromedp.NewContext(c, chromedp.WithNewBrowserContext())
	defer end()
	ctx, stop := context.WithTimeout(ctx, patience)
	defer stop()
	picture, err := c.picture(ctx, s)
	if err == nil {
		picture, err = small(picture)
	}
	if err == nil && len(picture) > maxBytes {
		err = fmt.Errorf("it has %d bytes, and at most %d are allowed", len(picture), maxBytes)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(c.folder, s.name+".png"), picture, 0o644) //nolint:gosec // for everybody to see
	}
	if err != nil {
		return fmt.Errorf("take picture %s: %w", s.name, err)
	}
	return nil
}

func (c *camera) picture(ctx context.Context, s *shot) ([]byte, error) {
	width, height, scheme, lang := s.width, int64(800), "light", s.lang
	if width == 0 {
		width = desk
	}
	if width < 600 {
		height = 844
	}
	if s.dark {
		scheme = "dark"
	}
	if lang == "" {
		lang = "en"
	}
	if err := resize(ctx, width, height); err != nil {
		return nil, err
	}
	if _, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Media: map[bool]string{true: "print"}[s.paper], Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}},
	}); err != nil {
		return nil, err
	}
	if _, err := chromedp.Call(ctx, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Accept-Language": lang}}); err != nil {
		return nil, err
	}
	to := c.service + s.page
	if s.as != "" {
		to = c.service + "/console/demo?" + url.Values{"as": {s.as}, "to": {s.page}}.Encode()
	}
	if err := chromedp.Do(ctx, chromedp.Navigate(to)); err != nil {
		return nil, err
	}
	if s.act != nil {
		if err := s.act(ctx, c); err != nil {
			return nil, err
		}
	}
	if _, err := chromedp.Run(ctx, chromedp.Evaluate[bool](still)); err != nil {
		return nil, err
	}
	if s.whole { // as a screen shows it that is high enough
		needed, err := chromedp.Run(ctx, chromedp.Evaluate[int64](`document.documentElement.scrollHeight`))
		if err == nil {
			err = resize(ctx, width, max(needed, height))
		}
		if err != nil {
			return nil, err
		}
	}
	return chromedp.Run(ctx, chromedp.CaptureScreenshot())
}

func resize(ctx context.Context, width, height int64) error {
	_, err := chromedp.Call(ctx, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1, Mobile: width < 600})
	return err
}

// small makes a picture small enough for a repository: its few colours are numbered.
func small(picture []byte) ([]byte, error) {
	from, err := png.Decode(bytes.NewReader(picture))
	if err != nil {
		return nil, err
	}
	to := image.NewPaletted(from.Bounds(), colours(from))
	draw.Draw(to, to.Rect, from, from.Bounds().Min, draw.Src)
	var out bytes.Buffer
	err = (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&out, to)
	return out.Bytes(), err
}
