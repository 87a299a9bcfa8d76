package wechat

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha1"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/wechatpay-apiv3/wechatpay-go/core"
	"github.com/wechatpay-apiv3/wechatpay-go/core/option"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

var _ rails.Biller = (*Rail)(nil)

// readyAt is when WeChat has a day's statement: from 9 on, it says, and better from 10.
const readyAt = 10 * time.Hour

const (
	statements  = "/v3/bill/fundflowbill"
	noStatement = "NO_STATEMENT_EXIST"
)

// Ready implements rails.Biller. Its zone is the one that the days of statements begin in.
func (r *Rail) Ready(day time.Time) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day()+1, 0, 0, 0, 0, rails.China).Add(readyAt)
}

// Bill implements rails.Biller: the 资金账单 of the account that payouts leave.
func (r *Rail) Bill(ctx context.Context, day time.Time) (string, []byte, error) {
	date := day.Format(time.DateOnly)
	var where struct {
		URL  string `json:"download_url"`
		Kind string `json:"hash_type"`
		Hash string `json:"hash_value"`
	}
	answer, err := r.call(ctx, http.MethodGet, statements+"?account_type=OPERATION&bill_date="+date+"&tar_type=GZIP", nil)
	if answer != nil && answer.Response != nil {
		defer answer.Response.Body.Close()
	}
	if refused, ok := errors.AsType[*core.APIError](err); ok && refused.Code == noStatement {
		return "", nil, rails.ErrNoBill
	}
	if err != nil {
		return "", nil, fmt.Errorf("statement of %s: %w", date, unanswered(http.MethodGet, err))
	}
	if core.UnMarshalResponse(answer.Response, &where) != nil || !strings.EqualFold(where.Kind, "SHA1") {
		r.o.logFailure(ctx, http.MethodGet, statements, answer, "", errMalformed.Error())
		return "", nil, fmt.Errorf("statement of %s: unexpected response from WeChat", date)
	}
	packed, err := r.download(ctx, where.URL, rails.MaxBill)
	if err != nil {
		return "", nil, fmt.Errorf("statement of %s: %w", date, err)
	}
	// The file itself is not signed: its hash is, and it is of the unpacked one.
	unpacked, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return "", nil, fmt.Errorf("statement of %s: the file is not valid gzip", date)
	}
	hash := sha1.New()
	if n, err := io.Copy(hash, io.LimitReader(unpacked, 16*rails.MaxBill)); err != nil || n == 16*rails.MaxBill || hex.EncodeToString(hash.Sum(nil)) != strings.ToLower(where.Hash) {
		return "", nil, fmt.Errorf("statement of %s: the file does not match the hash that WeChat signed", date)
	}
	return r.Name() + "-" + date + ".csv.gz", packed, nil
}

var errForeignURL = errors.New("the download URL does not belong to WeChat")

// download gets a file of at most limit bytes from where WeChat has it. The address soon expires.
func (r *Rail) download(ctx context.Context, from string, limit int64) ([]byte, error) {
	theirs, err := url.Parse(r.o.Address)
	if err != nil {
		return nil, err
	}
	at, err := url.Parse(from)
	if err != nil || at.Hostname() != theirs.Hostname() && !strings.HasSuffix(at.Hostname(), ".weixin.qq.com") {
		return nil, errForeignURL // the call carries a signature
	}
	client, err := core.NewClient(ctx, r.keys.identity(), option.WithoutValidator(), option.WithHTTPClient(callout.Larger(r.o.Client, limit)))
	if err != nil {
		return nil, errors.New("cannot create a client from the keys")
	}
	answer, err := client.Get(ctx, from) // as it is: the order of its parameters too
	if answer != nil && answer.Response != nil {
		defer answer.Response.Body.Close()
	}
	if err != nil {
		r.o.logError(ctx, http.MethodGet, at.Path, answer, err)
		return nil, unanswered(http.MethodGet, err)
	}
	file, err := provider.ReadFile(answer.Response.Body, limit)
	if err != nil {
		r.o.logFailure(ctx, http.MethodGet, at.Path, answer, "", err.Error())
	}
	return file, err
}
