package console

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// payWithPhoto sends the Pay form for the order o1 with a file.
func (b *browser) payWithPhoto(amount string, content []byte) shown {
	b.s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for field, value := range map[string]string{"key": client.NewKey(), "do": "ask", "order": "o1", "amount": amount, "reason": "quality"} {
		_ = form.WriteField(field, value) // a buffer accepts everything
	}
	file, _ := form.CreateFormFile(photoField, "broken lid.png")
	_, _ = file.Write(content)
	_ = form.Close()
	r, err := http.NewRequestWithContext(b.s.t.Context(), http.MethodPost, b.s.URL+Root+"/pay", &body)
	if err != nil {
		b.s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

func TestApproverSeesThePhoto(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	amy, owner := s.as(apitest.Agent), s.as(apitest.Owner)
	amy.payWithPhoto("150", []byte("<svg onload=alert(1)>")).has(t, `id="e-photo"`)
	mistyped := amy.payWithPhoto("15o", pngFile(1)).hasStatus(t, http.StatusUnprocessableEntity)
	no := payoutAt(amy.pressOn(mistyped, "ask", "amount", "150"))
	for _, address := range []string{todoAddress, payoutAddress(no)} {
		picture := readDocument(t, owner.get(address)).find("alt", "broken lid.png")
		if picture == nil {
			t.Fatalf("%s has no picture", address)
		}
		file := owner.get(attribute(picture, "src"))
		if file.html != string(pngFile(1)) || file.header.Get("Content-Security-Policy") != "default-src 'none'; sandbox" {
			t.Errorf("%s: the picture has %d bytes and the headers %v", address, len(file.html), file.header)
		}
	}
}

func TestPhotoSurvivesTheConfirmation(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	amy := s.session(apitest.Agent)
	record := amy.confirmed(amy.payWithPhoto("5", pngFile(1)))
	record.has(t, `data-kind="upload"`, "broken lid.png")
	record.lacks(t, `id="photos-failed"`)
}

func TestPhotoSurvivesGoingBack(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	amy := s.session(apitest.Agent)
	kept := attribute(readDocument(t, amy.payWithPhoto("5", pngFile(1))).find("name", keptPhotoField), "value")
	form := amy.post(Root+"/pay", confirmField, goBack, "do", "ask", "order", "o1", "amount", "5", "reason", "quality", keptPhotoField, kept)
	amy.confirmed(amy.pressOn(form, "ask", "amount", "6")).has(t, `data-kind="upload"`, "broken lid.png")
}

func TestApproverSeesThePhotoOfTheReplacedPayout(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first := s.returned("o1", "5.00", "quality")
	(&formSite{site: s}).must(s.As(apitest.Agent).Merchant("m1").Attach(t.Context(), first, types.AttachmentUpload{Name: "broken lid.png", Content: pngFile(1)}))
	second := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality", Replaces: first}, "AWAITING_APPROVAL")
	for _, address := range []string{todoAddress, payoutAddress(second)} {
		if readDocument(t, s.upToDate(apitest.Owner).get(address)).find("alt", "broken lid.png") == nil {
			t.Errorf("%s has no picture", address)
		}
	}
}
