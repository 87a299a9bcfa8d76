//go:build long

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"

	"github.com/chromedp/chromedp"
)

const retailYear = "/console/report?merchant=United+Kingdom&from=2010-12-01&to=2011-12-31&by=item"

// album is the pictures of the documents. Those of the year of real orders are the same each
// time; the sample shop's show the day on which they were taken.
var album = []shot{
	{name: "home", as: "owner", page: "/console/home"},
	{name: "home-zh", as: "owner", page: "/console/home", lang: "zh-Hans"},
	{name: "pay", as: "agent", page: "/console/pay?order=order-2", act: askFor("12.30")},
	{name: "pay-zh", as: "agent", page: "/console/pay?order=order-3", lang: "zh-Hans", act: askFor("12.30")},
	{name: "pay-phone", as: "agent", page: "/console/pay?order=order-1", width: phone, act: payOut},
	{name: "records", as: "platform", page: "/console/records?merchant=France"},
	{name: "report", as: "platform", page: retailYear},
	{name: "report-zh", as: "platform", page: retailYear, lang: "zh-Hans"},
	{name: "code-zh", as: "agent", page: "/console/pay?order=order-4", lang: "zh-Hans", width: phone, act: requestPayout},
	{name: "team-zh", as: "owner", page: "/console/team", lang: "zh-Hans"},
	{name: "records-zh", as: "owner", page: "/console/records", lang: "zh-Hans"},
}

func takeAll(ctx context.Context, binary, folder string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil { //nolint:gosec // for everybody to see
		return err
	}
	for _, lang := range []string{"en", "zh-Hans"} {
		if err := takeIn(ctx, binary, folder, lang); err != nil {
			return err
		}
	}
	return nil
}

// takeIn starts a demo for one language, because its sample names and articles are stored in it.
func takeIn(ctx context.Context, binary, folder, lang string) (err error) {
	d, err := openDemo(ctx, binary, lang)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	c, end, err := openCamera(ctx, d.address, folder)
	if err != nil {
		return err
	}
	defer end()
	for i := range album {
		if cmp.Or(album[i].lang, "en") != lang {
			continue
		}
		if err := c.take(&album[i]); err != nil {
			return err
		}
		fmt.Printf("%s/%s.png\n", folder, album[i].name)
	}
	return nil
}

// fill types into a field of a form.
func fill(ctx context.Context, name, text string) error {
	return chromedp.Do(ctx, chromedp.SendKeys(chromedp.CSS(`[name="`+name+`"]:not([type=hidden])`), text))
}

// press clicks a button and waits for the page that it leads to.
func press(ctx context.Context, button string) error {
	_, err := chromedp.RunResponse(ctx, chromedp.Click(chromedp.CSS(`button[value="`+button+`"]`)))
	return err
}

// askFor fills in the form for a payout, and waits until the page says what would come of it.
func askFor(amount string) func(context.Context, *camera) error {
	return func(ctx context.Context, _ *camera) error {
		if err := fill(ctx, "amount", amount); err != nil {
			return err
		}
		return chromedp.Do(ctx, chromedp.Click(chromedp.CSS(`.chips label:nth-child(2)`)), chromedp.WaitVisible(chromedp.CSS(".judged")))
	}
}

// requestPayout submits the form, which leads to the page that asks for the SMS code.
func requestPayout(ctx context.Context, c *camera) error {
	if err := askFor("12.30")(ctx, c); err != nil {
		return err
	}
	return press(ctx, "ask")
}

// payOut pays a customer, with the code that the demo's inbox has.
func payOut(ctx context.Context, c *camera) error {
	if err := requestPayout(ctx, c); err != nil {
		return err
	}
	code, err := c.latestCode(ctx)
	if err != nil {
		return err
	}
	if err := fill(ctx, "code", code); err != nil {
		return err
	}
	if err := press(ctx, "confirm"); err != nil {
		return err
	}
	return chromedp.Do(ctx, chromedp.WaitVisible(chromedp.CSS(".done")))
}

// latestCode is the last word of the newest message in the demo's inbox.
func (c *camera) latestCode(ctx context.Context) (string, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, c.service+"/demo/inbox/latest", nil)
	if err != nil {
		return "", err
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(io.LimitReader(answer.Body, 4096))
	words := strings.Fields(string(text))
	if err == nil && (answer.StatusCode != http.StatusOK || len(words) == 0) {
		err = fmt.Errorf("read the demo's inbox: %s", answer.Status)
	}
	if err != nil {
		return "", err
	}
	return words[len(words)-1], nil
}
