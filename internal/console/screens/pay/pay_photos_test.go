package pay

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestApproverSeesThePhoto(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy, owner := s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
	amy.PayWithPhoto("150", []byte("<svg onload=alert(1)>")).Has(t, `id="e-photo"`)
	mistyped := amy.PayWithPhoto("15o", consoletest.PngFile(1)).HasStatus(t, http.StatusUnprocessableEntity)
	no := consoletest.PayoutAt(amy.PressOn(mistyped, "ask", "amount", "150"))
	for _, address := range []string{shell.TodoAddress, shell.PayoutAddress(no)} {
		picture := consoletest.ReadDocument(t, owner.Get(address)).Find("alt", "broken lid.png")
		if picture == nil {
			t.Fatalf("%s has no picture", address)
		}
		file := owner.Get(htmlform.Attribute(picture, "src"))
		if file.HTML != string(consoletest.PngFile(1)) || file.Header.Get("Content-Security-Policy") != "default-src 'none'; sandbox" {
			t.Errorf("%s: the picture has %d bytes and the headers %v", address, len(file.HTML), file.Header)
		}
	}
}

func TestPhotoSurvivesTheConfirmation(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	amy := s.Session(apitest.Agent)
	record := amy.Confirmed(amy.PayWithPhoto("5", consoletest.PngFile(1)))
	record.Has(t, `data-kind="upload"`, "broken lid.png")
	record.Lacks(t, `id="photos-failed"`)
}

func TestPhotoSurvivesGoingBack(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	amy := s.Session(apitest.Agent)
	kept := htmlform.Attribute(consoletest.ReadDocument(t, amy.PayWithPhoto("5", consoletest.PngFile(1))).Find("name", keptPhotoField), "value")
	form := amy.Post(shell.Root+"/pay", shell.ConfirmField, shell.GoBack, "do", "ask", "order", "o1", "amount", "5", "reason", "quality", keptPhotoField, kept)
	amy.Confirmed(amy.PressOn(form, "ask", "amount", "6")).Has(t, `data-kind="upload"`, "broken lid.png")
}

func TestApproverSeesThePhotoOfTheReplacedPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first := s.Returned("o1", "5.00", "quality")
	(&consoletest.FormSite{Site: s}).Must(s.As(apitest.Agent).Merchant("m1").Attach(t.Context(), first, types.AttachmentUpload{Name: "broken lid.png", Content: consoletest.PngFile(1)}))
	second := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality", Replaces: first}, "AWAITING_APPROVAL")
	for _, address := range []string{shell.TodoAddress, shell.PayoutAddress(second)} {
		if consoletest.ReadDocument(t, s.UpToDate(apitest.Owner).Get(address)).Find("alt", "broken lid.png") == nil {
			t.Errorf("%s has no picture", address)
		}
	}
}
