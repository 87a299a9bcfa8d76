package fakewechat

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/emmansun/gmsm/sm3"
)

const (
	receipts    = "/v3/fund-app/mch-transfer/elecsign/out-bill-no"
	receiptFile = "/v3/transferdownload/elecvoucherfile"
)

// Receipts says how the fake issues electronic receipts. The zero value issues them at once.
//
// The conditions, states and lifetimes follow pay.weixin.qq.com/doc/v3/merchant/4012716452 and
// 4013866774, and the download path follows github.com/TheNorthMemory/wechatpay-openapi. Which
// code a failed condition gets is our assumption.
type Receipts struct {
	Generating int      // queries that report GENERATING first
	Fail       string   // if set, the fail_reason of every receipt
	SM3        bool     // the hash_type, instead of SHA256
	Errors     []string // codes for the next calls: SYSTEM_ERROR or FREQUENCY_LIMIT_EXCEED
	Host       string   // of download URLs, if not the fake's
	Served     []byte   // if set, it is downloaded instead of the file that was hashed
	Applied    int      // applications so far
}

type application struct {
	applied, linked time.Time
	asked           int
}

// ReceiptOf is the file that the fake issues for a transfer.
func ReceiptOf(no string) []byte {
	return []byte("%PDF-1.4\n% 微信支付电子回单 " + no + " " + Holder + "\n%%EOF\n")
}

func (f *Server) receipt(r *http.Request, body []byte) (int, string, bool) {
	if len(f.Receipts.Errors) > 0 {
		code := f.Receipts.Errors[0]
		if f.Receipts.Errors = f.Receipts.Errors[1:]; code == "SYSTEM_ERROR" {
			return Refuse(500, code, "系统异常，请稍后重试")
		}
		return Refuse(429, code, "频率超限")
	}
	no, query := strings.CutPrefix(r.URL.Path, receipts+"/")
	switch {
	case query && r.Method == http.MethodGet:
		return f.queryReceipt(no)
	case query || r.Method != http.MethodPost:
		return Refuse(405, "PARAM_ERROR", "请求方法不正确")
	}
	var request struct {
		No string `json:"out_bill_no"`
	}
	strict := json.NewDecoder(bytes.NewReader(body))
	strict.DisallowUnknownFields()
	if strict.Decode(&request) != nil || !billNo.MatchString(request.No) {
		return Refuse(400, "PARAM_ERROR", "参数错误")
	}
	b := f.Book[request.No]
	switch {
	case b == nil:
		return Refuse(404, "NOT_FOUND", "记录不存在")
	case b.State != "SUCCESS" || b.Order.Name == "" || f.Now.After(b.created.AddDate(0, 6, 0)):
		return Refuse(400, "INVALID_REQUEST", "不满足回单申请条件")
	}
	if f.Receipts.Applied++; b.receipt == nil || f.Now.Sub(b.receipt.applied) > 90*24*time.Hour {
		b.receipt = &application{applied: f.Now}
	}
	return respond(map[string]any{"state": "GENERATING", "create_time": b.receipt.applied.Format(time.RFC3339)})
}

func (f *Server) queryReceipt(no string) (int, string, bool) {
	b, how := f.Book[no], &f.Receipts
	if b == nil || b.receipt == nil || f.Now.Sub(b.receipt.applied) > 90*24*time.Hour {
		return Refuse(404, "NOT_FOUND", "记录不存在")
	}
	if b.receipt.asked++; b.receipt.asked <= how.Generating {
		return respond(map[string]any{"state": "GENERATING"})
	}
	if how.Fail != "" {
		return respond(map[string]any{"state": "FAILED", "fail_reason": how.Fail})
	}
	hashType, sum, host := "SHA256", sha256.Sum256(ReceiptOf(no)), f.URL
	if how.SM3 {
		hashType, sum = "SM3", sm3.Sum(ReceiptOf(no))
	}
	if how.Host != "" {
		host = how.Host
	}
	b.receipt.linked = f.Now
	return respond(map[string]any{
		"state": "FINISHED", "hash_type": hashType, "hash_value": fmt.Sprintf("%X", sum), "download_url": host + receiptFile + "?token=" + no + "&source=elecsign",
	})
}

// downloadReceipt needs a signed request, and its response is not signed.
func (f *Server) downloadReceipt(r *http.Request) (int, string, bool) {
	no := r.URL.Query().Get("token")
	if b := f.Book[no]; b == nil || b.receipt == nil || f.Now.Sub(b.receipt.linked) > 10*time.Minute {
		return Refuse(400, "INVALID_REQUEST", "下载链接已过期")
	}
	if f.Receipts.Served != nil {
		return 200, string(f.Receipts.Served), false
	}
	return 200, string(ReceiptOf(no)), false
}
