package api

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// What can't be a webhook is answered with why, and the secret is shown once.
func TestWebhooks(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const path = "/v1/merchants/m1/webhooks"
	var made, got types.Webhook
	w.want(w.send(asOwner, "POST", path, types.WebhookPut{Address: "https://shop.example/hooks", Types: []string{"PayoutPaid"}}), http.StatusCreated, &made)
	if !strings.HasPrefix(made.Secret, "whsec_") || made.State != "active" {
		t.Errorf("%+v", made)
	}
	w.want(w.send(asOwner, "GET", path+"/"+made.ID, nil), http.StatusOK, &got)
	if got.Secret != "" || got.ID != made.ID {
		t.Errorf("%+v", got)
	}
	for _, tt := range []struct {
		put    types.WebhookPut
		status int
		says   string
	}{
		{types.WebhookPut{Address: "https://shop.example/hooks"}, http.StatusConflict, "WEBHOOK_EXISTS"},
		{types.WebhookPut{Address: "https://10.0.0.1/"}, http.StatusBadRequest, "private network"},
		{types.WebhookPut{Address: "http://shop.example/"}, http.StatusBadRequest, "use https"},
		{types.WebhookPut{Address: "https://shop.example/2", Types: []string{"Paid"}}, http.StatusBadRequest, `\"Paid\"`},
	} {
		if r := w.want(w.send(asOwner, "POST", path, tt.put), tt.status, nil); !strings.Contains(string(r.body), tt.says) {
			t.Errorf("%+v: %s", tt.put, r.body)
		}
	}
	w.want(w.send(asOwner, "POST", path+"/"+made.ID+":replay", `{"position":-1}`), http.StatusBadRequest, nil)
	w.want(w.send("owner:m2:boss", "GET", path+"/"+made.ID, nil), http.StatusNotFound, nil)
	w.want(w.send(asOwner, "DELETE", path+"/"+made.ID, nil), http.StatusNoContent, nil)
	w.want(w.send(asOwner, "POST", path+"/"+made.ID+":test", nil), http.StatusNotFound, nil)
}
