package payouts

import (
	"bytes"
	"encoding/json"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/ledger"
)

// appendReceipt appends body, with the receipt's events, as the JSON that
// encoding/json makes of it without escaping for HTML. body has no events of its own, and
// nothing that only a dry run returns.
func appendReceipt(b []byte, body *types.PayoutReceipt, receipt *ledger.Receipt) []byte {
	b = appendText(append(b, `{"payout_no":`...), body.PayoutNo)
	b = appendMember(b, `,"status":`, body.Status)
	if m := body.Money; m != nil {
		b = appendText(append(b, `,"money":{"amount":`...), m.Amount)
		b = append(appendText(append(b, `,"currency":`...), m.Currency), '}')
	}
	b = appendMember(b, `,"order_no":`, body.OrderNo)
	b = appendMember(b, `,"reason":`, body.Reason)
	b = appendMember(b, `,"phone":`, body.Phone)
	if body.ExpiresAt != nil {
		b = appendInstant(append(b, `,"expires_at":`...), *body.ExpiresAt)
	}
	b = appendInstant(append(b, `,"effective_at":`...), body.EffectiveAt)
	b = strconv.AppendInt(append(b, `,"position":`...), body.Position, 10)
	b = strconv.AppendInt(append(b, `,"revision":`...), body.Revision, 10)
	if body.Livemode != nil {
		b = strconv.AppendBool(append(b, `,"livemode":`...), *body.Livemode)
	}
	if len(body.Warnings) > 0 {
		b = appendJSON(append(b, `,"warnings":`...), body.Warnings)
	}
	if len(body.Payouts) > 0 {
		b = appendJSON(append(b, `,"payouts":`...), body.Payouts)
	}
	if body.Unsent != nil {
		b = appendJSON(append(b, `,"unsent":`...), body.Unsent)
	}
	if body.Clearance != nil {
		b = appendJSON(append(b, `,"clearance":`...), body.Clearance)
	}
	if body.RefundOpen {
		b = append(b, `,"refund_open":true`...)
	}
	b = append(b, `,"events":[`...)
	for n, e := range receipt.Events {
		if n > 0 {
			b = append(b, ',')
		}
		b = appendEvent(b, receipt, n, e)
	}
	return append(b, ']', '}', '\n')
}

func appendEvent(b []byte, receipt *ledger.Receipt, n int, e domain.Event) []byte {
	name, version := domain.EventName(e)
	b = strconv.AppendInt(append(b, `{"revision":`...), receipt.First+int64(n), 10)
	b = append(append(append(b, `,"id":"`...), route.EventID(receipt.ID, n)...), '"')
	b = appendText(append(b, `,"type":`...), name)
	if version != 0 {
		b = strconv.AppendInt(append(b, `,"version":`...), int64(version), 10)
	}
	b, err := domain.AppendData(append(b, `,"data":`...), e)
	if err != nil {
		panic("api: cannot encode domain event: " + err.Error())
	}
	return append(b, '}')
}

// appendMember appends a member that is left out when it is empty.
func appendMember(b []byte, name, value string) []byte {
	if value == "" {
		return b
	}
	return appendText(append(b, name...), value)
}

// appendText appends a JSON string. One that needs an escape is rare, and left to
// encoding/json; so is text that is not ASCII, some of which needs one.
func appendText(b []byte, s string) []byte {
	for i := 0; i < len(s); i++ {
		if c := s[i]; c < ' ' || c >= utf8.RuneSelf || c == '"' || c == '\\' || c == 0x7f {
			return appendJSON(b, s)
		}
	}
	return append(append(append(b, '"'), s...), '"')
}

// appendInstant appends a time as it marshals itself.
func appendInstant(b []byte, t time.Time) []byte {
	out, err := t.AppendText(append(b, '"'))
	if err != nil {
		return appendJSON(b, t)
	}
	return append(out, '"')
}

func appendJSON(b []byte, v any) []byte {
	var buf bytes.Buffer
	enc := json.NewEncoder(&buf)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		panic("api: cannot encode response: " + err.Error())
	}
	return append(b, bytes.TrimSuffix(buf.Bytes(), []byte("\n"))...)
}
