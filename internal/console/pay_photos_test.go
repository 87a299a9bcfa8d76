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

// PayWithPhoto sends the Pay form for the order o1 with a file.
func (b *Browser) PayWithPhoto(amount string, content []byte) Shown {
	b.S.T.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for field, value := range map[string]string{"key": client.NewKey(), "do": "ask", "order": "o1", "amount": amount, "reason": "quality"} {
		_ = form.WriteField(field, value) // a buffer accepts everything
	}
	file, _ := form.CreateFormFile("photo", "broken lid.png")
	_, _ = file.Write(content)
	_ = form.Close()
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodPost, b.S.URL+Root+"/pay", &body)
	if err != nil {
		b.S.T.Fatal(err)
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	return b.do(r)
}

func TestApproverSeesThePhoto(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	amy, owner := s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
	amy.PayWithPhoto("150", []byte("<svg onload=alert(1)>")).Has(t, `id="e-photo"`)
	mistyped := amy.PayWithPhoto("15o", PngFile(1)).HasStatus(t, http.StatusUnprocessableEntity)
	no := PayoutAt(amy.PressOn(mistyped, "ask", "amount", "150"))
	for _, address := range []string{TodoAddress, PayoutAddress(no)} {
		picture := ReadDocument(t, owner.Get(address)).Find("alt", "broken lid.png")
		if picture == nil {
			t.Fatalf("%s has no picture", address)
		}
		file := owner.Get(Attribute(picture, "src"))
		if file.HTML != string(PngFile(1)) || file.Header.Get("Content-Security-Policy") != "default-src 'none'; sandbox" {
			t.Errorf("%s: the picture has %d bytes and the headers %v", address, len(file.HTML), file.Header)
		}
	}
}

func TestPhotoSurvivesTheConfirmation(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	amy := s.Session(apitest.Agent)
	record := amy.Confirmed(amy.PayWithPhoto("5", PngFile(1)))
	record.Has(t, `data-kind="upload"`, "broken lid.png")
	record.Lacks(t, `id="photos-failed"`)
}

func TestPhotoSurvivesGoingBack(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	amy := s.Session(apitest.Agent)
	kept := Attribute(ReadDocument(t, amy.PayWithPhoto("5", PngFile(1))).Find("name", keptPhotoField), "value")
	form := amy.Post(Root+"/pay", ConfirmField, GoBack, "do", "ask", "order", "o1", "amount", "5", "reason", "quality", keptPhotoField, kept)
	amy.Confirmed(amy.PressOn(form, "ask", "amount", "6")).Has(t, `data-kind="upload"`, "broken lid.png")
}

func TestApproverSeesThePhotoOfTheReplacedPayout(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	first := s.Returned("o1", "5.00", "quality")
	(&FormSite{Site: s}).Must(s.As(apitest.Agent).Merchant("m1").Attach(t.Context(), first, types.AttachmentUpload{Name: "broken lid.png", Content: PngFile(1)}))
	second := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality", Replaces: first}, "AWAITING_APPROVAL")
	for _, address := range []string{TodoAddress, PayoutAddress(second)} {
		if ReadDocument(t, s.UpToDate(apitest.Owner).Get(address)).Find("alt", "broken lid.png") == nil {
			t.Errorf("%s has no picture", address)
		}
	}
}
