//go:build long

package pay

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// chooseTwoPhotos returns their size once the field accepts them, or has refused them.
const chooseTwoPhotos = `(async () => {
	const canvas = new OffscreenCanvas(4000, 3000), chosen = new DataTransfer(), input = document.querySelector('[name=photo]');
	for (const width of [1000, 2000]) {
		Object.assign(canvas.getContext('2d'), { fillStyle: 'tan' }).fillRect(0, 0, width, 3000);
		chosen.items.add(new File([await canvas.convertToBlob({ type: 'image/jpeg' }), new Uint8Array(3e6)], width + '.jpeg', { type: 'image/jpeg' }));
	}
	input.files = chosen.files;
	await new Promise((done) => { input.oninput = done; input.dispatchEvent(new Event('change')); });
	return input.files[0].size + input.files[1].size;
})()`

func TestPhonePhotosFit(t *testing.T) {
	b := consoletest.NewChrome(t, consoletest.NewSite(t)).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.LogIn(apitest.Agent)
	b.Open(shell.Root + "/pay?order=o1&amount=150&reason=quality")
	size, err := chromedp.Run(b, chromedp.Evaluate[int](chooseTwoPhotos, chromedp.EvalAwaitPromise))
	if err != nil || size > maxPhotoBytes {
		t.Fatalf("the photos have %d bytes: %v", size, err)
	}
	b.Has(`#judged .judged`)
	b.Press(`button[value=ask]`)
	b.Sees("1000.jpg")
	b.Sees("2000.jpg")
}
