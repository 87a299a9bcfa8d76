package server

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"strconv"
	"strings"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/sms"
)

// smsTest is a test SMS that the provider accepted. Its code authorizes nothing, so it is neither
// encrypted nor protected from guessing.
type smsTest struct {
	State string `json:"state"` // as in types.SMSProvider.Test
	Code  string `json:"code"`
}

// sendTestSMS sends a code that only the phone shows.
func sendTestSMS(ctx context.Context, h datadir.Home, sender sms.Sender, phone string, lang explain.Lang) (smsTest, error) {
	number, err := person.Phone(phone, "")
	if err != nil {
		return smsTest{}, errors.New("phone: enter the number that receives the test message")
	}
	test := smsTest{State: types.SMSTestSent, Code: strconv.Itoa(100_000 + rand.IntN(900_000))}
	message, words := connection.TestSMS(phone, number, test.Code), texts.In(string(lang))
	if _, err := connection.SendTestSMS(ctx, sender, message, words); err != nil {
		return smsTest{}, err
	}
	delivered, err := connection.AwaitDelivery(ctx, sender, message, words)
	if err != nil {
		return smsTest{}, err
	}
	if delivered {
		test.State = types.SMSTestDelivered
	}
	telemetry.NoteSMSTest(h.Cursor(telemetry.SMSTestCursor))
	return test, nil
}

func (t smsTest) save(n *node.Node, h datadir.Home) error {
	data, _ := json.Marshal(t) // it has only strings
	return n.Cursor(h, datadir.TestSMSCursor).Save(data)
}

// lastSMSTest is the zero value if none can be read: a test can be repeated.
func (m messaging) lastSMSTest() (t smsTest) {
	data, _ := m.node.Cursor(m.home, datadir.TestSMSCursor).Load()
	_ = json.Unmarshal(data, &t)
	return t
}

// forgetPassedSMSTest follows a failed test. A test that still waits stays: its code may arrive.
func (m messaging) forgetPassedSMSTest() error {
	if m.lastSMSTest().State != types.SMSTestDelivered {
		return nil
	}
	return smsTest{}.save(m.node, m.home)
}

// ConfirmTestSMS reports whether a code is that of the last test, which has then passed.
func (m messaging) ConfirmTestSMS(code string) (bool, error) {
	test := m.lastSMSTest()
	typed := strings.Join(strings.Fields(width.Fold.String(code)), "")
	if test.Code == "" || typed != test.Code {
		return false, nil
	}
	test.State = types.SMSTestDelivered
	return true, test.save(m.node, m.home)
}
