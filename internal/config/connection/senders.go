package connection

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/text/yamlnode"
	"github.com/amends-ledger/amends/sms"
	"github.com/amends-ledger/amends/sms/aliyun"
	"github.com/amends-ledger/amends/sms/tencent"
	"github.com/amends-ledger/amends/sms/webhook"
)

// variables is a setting that providers with templates have.
var variables = Setting{Name: "variables", Meaning: "the template's variables, in order: " + strings.Join(sms.Values, ", ") + "; money=amount if the template calls the amount money. Default code"}

// receiptKey is a setting of providers that sign nothing.
var receiptKey = Setting{
	Name: "receipt_key", Secret: true,
	Meaning: "a key of your choice for the delivery receipt URL: …/v1/sms/callbacks?key=KEY of this ledger",
}

// SenderKinds are what texts codes. A setting's name never changes.
var SenderKinds = []Kind{
	{
		Name: webhook.Name, Short: "your own HTTP endpoint, which sends the SMS through any provider",
		Settings: []Setting{
			{Name: "address", Meaning: "URL that receives the codes; https, or http on localhost", Required: true, outgoing: true},
			{Name: "secret", Meaning: "signing secret, whsec_…", Required: true, Secret: true},
		},
		text: func(v Values, client *http.Client) (sms.Sender, error) {
			return webhook.New(webhook.Options{Address: v["address"], Secret: v["secret"], Client: client})
		},
	},
	{
		Name: aliyun.Name, Short: "Alibaba Cloud, 短信服务",
		Settings: []Setting{
			{Name: "key_id", Meaning: "AccessKey ID of a RAM user with permission to send SMS", Required: true},
			{Name: "key_secret", Meaning: "AccessKey secret", Required: true, Secret: true},
			{Name: "sign", Meaning: "the approved signature, 短信签名: a company name or trademark, without 【】", Required: true},
			{Name: "template", Meaning: "the template's code, SMS_…", Required: true},
			variables,
			receiptKey,
			{Name: "address", Meaning: "default " + aliyun.Address, outgoing: true},
		},
		text: func(v Values, client *http.Client) (sms.Sender, error) {
			of, err := variablesOf(v)
			if err != nil {
				return nil, err
			}
			return aliyun.New(aliyun.Options{
				Address: v["address"], KeyID: v["key_id"], KeySecret: v["key_secret"], SignName: v["sign"], Template: v["template"], Variables: of, ReceiptKey: v[receiptKey.Name], Client: client,
			})
		},
	},
	{
		Name: tencent.Name, Short: "Tencent Cloud, 短信",
		Settings: []Setting{
			{Name: "secret_id", Meaning: "SecretId of a user with permission to send SMS", Required: true},
			{Name: "secret_key", Meaning: "SecretKey of that user", Required: true, Secret: true},
			{Name: "app", Meaning: "SdkAppId of the application, 1400…", Required: true},
			{Name: "sign", Meaning: "the approved signature, 签名内容: a company name or trademark, without 【】", Required: true},
			{Name: "template", Meaning: "the template's ID", Required: true},
			variables,
			receiptKey,
			{Name: "region", Meaning: "default ap-guangzhou"},
			{Name: "address", Meaning: "default " + tencent.Address, outgoing: true},
		},
		text: func(v Values, client *http.Client) (sms.Sender, error) {
			of, err := variablesOf(v)
			if err != nil {
				return nil, err
			}
			return tencent.New(tencent.Options{
				Address: v["address"], Region: v["region"], SecretID: v["secret_id"], SecretKey: v["secret_key"], App: v["app"], SignName: v["sign"],
				Template: v["template"], Variables: of, ReceiptKey: v[receiptKey.Name], Client: client,
			})
		},
	},
}

func variablesOf(v Values) ([]sms.Variable, error) {
	if v[variables.Name] == "" {
		return nil, nil
	}
	return sms.ParseVariables(v[variables.Name])
}

// ReadSender reads the file that says what texts codes; nil if there is none.
func ReadSender(file string) (*Connection, error) {
	return readOne(file, "the SMS provider", SenderKinds)
}

// readOne reads a connection of which a ledger has at most one; nil if there is none.
func readOne(file, what string, kinds []Kind) (*Connection, error) {
	data, err := readBounded(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s's settings: %w", what, err)
	}
	mistakes := &yamlnode.Mistakes{}
	c, _ := parse(file, data, mistakes, kinds)
	if mistakes.Count() > 0 {
		return nil, mistakes
	}
	return &c, nil
}

// OpenSender makes the sender. Nobody is called. client is nil but for tests.
func (c *Connection) OpenSender(client *http.Client) (sms.Sender, error) {
	kind, values, err := c.values()
	if err != nil {
		return nil, fmt.Errorf("connect %s: %w", c.Kind, err)
	}
	sender, err := kind.text(values, c.client(client))
	if err != nil {
		return nil, fmt.Errorf("connect %s: %w", c.Kind, err)
	}
	return sender, nil
}
