package alipay

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/internal/network/failedcall/failedcalltest"
)

func TestRecordTellsUnusableResponsesApart(t *testing.T) {
	const member = `{"alipay_fund_trans_common_query_response":`
	for body, want := range map[string]string{
		"<html>":                     "HTTP 200: the response is malformed",
		member + `{"code":"10000"}}`: "not signed",
		member + `{"code":"10000"},"sign":"AAAA"}`: "check alipay_cert",
		member + `{"code":"40002","sub_code":"isv.invalid-app-id","sub_msg":"errCheck?traceId=21bb5edf&source=openapi"}}`: "code isv.invalid-app-id, request ID 21bb5edf:",
	} {
		_, o := newFake(t)
		o.Address, o.Client = failedcalltest.Serve(t, http.StatusOK, "", body), nil
		r, err := New(o)
		if err != nil {
			t.Fatal(err)
		}
		ctx, failed := failedcall.Collect(t.Context())
		_, err = r.Query(ctx, "P1")
		if records := failed.Records(); err == nil || len(records) != 1 || !strings.Contains(records[0].String(), want) {
			t.Errorf("%s: %v, with the records %v; want %q", body, err, records, want)
		}
	}
}
