package fakealipay

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"
)

const (
	applyReceipt = "alipay.data.bill.ereceipt.apply"
	queryReceipt = "alipay.data.bill.ereceipt.query"
	receiptFile  = "/receipt.pdf"

	// linkLifetime is the shorter of the two that Alipay's SDKs state.
	linkLifetime = 20 * time.Second
)

// Receipts says how the fake issues electronic receipts. The zero value issues them at once.
//
// Fields, states and error codes follow AlipayDataBillEreceiptApplyModel and
// AlipayDataBillEreceiptQueryResponse in github.com/alipay/alipay-sdk-net-all, and
// AlipayDataBillEreceiptApplyErrorResponseModel in github.com/alipay/alipay-sdk-php-all.
type Receipts struct {
	Generating int      // queries of an application that report PROCESS first
	Fail       bool     // every receipt fails
	Errors     []string // codes for the next calls, such as SYSTEM_BUSY
	Served     []byte   // if set, it is downloaded instead
	Applied    int      // applications so far

	byFileID map[string]*application
}

type application struct {
	no     string
	asked  int
	linked time.Time
}

// ReceiptOf is the file that the fake issues for a transfer.
func ReceiptOf(no string) []byte {
	return []byte("%PDF-1.4\n% 支付宝电子回单 " + no + " " + Holder + "\n%%EOF\n")
}

func (f *Server) receipt(method, content string) (string, bool) {
	how := &f.Receipts
	if len(how.Errors) > 0 {
		code := how.Errors[0]
		how.Errors = how.Errors[1:]
		return Refuse("40004", code)
	}
	var biz map[string]string
	if json.Unmarshal([]byte(content), &biz) != nil {
		return Refuse("40004", "INVALID_PARAMETER")
	}
	if method == applyReceipt {
		return f.applyForReceipt(biz)
	}
	a := how.byFileID[biz["file_id"]]
	if a == nil || len(biz) != 1 {
		return Refuse("40004", "INVALID_PARAMETER")
	}
	switch a.asked++; {
	case a.asked <= how.Generating:
		return `{"code":"10000","msg":"Success","status":"PROCESS"}`, true
	case how.Fail:
		return `{"code":"10000","msg":"Success","status":"FAIL","error_message":"生成失败"}`, true
	}
	a.linked = time.Now()
	return fmt.Sprintf(`{"code":"10000","msg":"Success","status":"SUCCESS","download_url":%q}`, f.URL+receiptFile+"?fileId="+biz["file_id"]), true
}

// applyForReceipt takes the fund order's number, and not order_id.
func (f *Server) applyForReceipt(biz map[string]string) (string, bool) {
	if biz["type"] != "FUND_DETAIL" || biz["key"] == "" || len(biz) != 2 {
		return Refuse("40004", "INVALID_PARAMETER")
	}
	how := &f.Receipts
	for no, t := range f.Book {
		if id, isFund := strings.CutPrefix(biz["key"], "F"); !isFund || id != t.ID || t.Status != "SUCCESS" && t.Status != "REFUND" {
			continue
		}
		if how.byFileID == nil {
			how.byFileID = map[string]*application{}
		}
		how.Applied++
		fileID := fmt.Sprintf("20190401%08d", how.Applied)
		how.byFileID[fileID] = &application{no: no}
		return fmt.Sprintf(`{"code":"10000","msg":"Success","file_id":%q}`, fileID), true
	}
	return Refuse("40004", "BIZ_ERROR")
}

// downloadReceipt also refuses a request with credentials: the link needs none.
func (f *Server) downloadReceipt(w http.ResponseWriter, r *http.Request) {
	f.Mu.Lock()
	defer f.Mu.Unlock()
	switch a := f.Receipts.byFileID[r.URL.Query().Get("fileId")]; {
	case a == nil || time.Since(a.linked) > linkLifetime || len(r.URL.Query()) != 1 || r.Header.Get("Authorization") != "":
		w.WriteHeader(http.StatusForbidden)
	case f.Receipts.Served != nil:
		w.Write(f.Receipts.Served)
	default:
		w.Write(ReceiptOf(a.no))
	}
}
