package connection

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// what every kind of notices has beside its own settings.
var aboutNotices = []Setting{
	{Name: "about", Meaning: strings.Join(notices.Kinds(), ", ") + ": topics to notify about; default all"},
	{Name: "low", Meaning: "low-balance threshold, such as 500 CNY; comma-separated for several currencies", Usual: true},
	{Name: "language", Meaning: "en, zh-Hans or zh-Hant", Usual: true},
	{Name: "console", Meaning: "URL of the console for links, if it is not at the server's public address"},
}

func robot(kind, short string, settings ...Setting) Kind {
	settings = append([]Setting{{Name: "address", Meaning: "the bot's webhook URL, as shown in its group", Required: true, Secret: true, outgoing: true}}, settings...)
	return Kind{
		Name: kind, Short: short, Settings: append(settings, aboutNotices...),
		tell: func(v Values, client *http.Client, _ *callout.Guard) (notices.Channel, error) {
			return notices.NewRobot(kind, v["address"], v["secret"], client, nil)
		},
	}
}

// NoticeKinds are what tells people of what waits for them. A setting's name never changes.
var NoticeKinds = []Kind{
	robot(notices.WeCom, "a group bot in WeCom, 企业微信消息推送"),
	robot(notices.DingTalk, "a group bot in DingTalk, 钉钉", Setting{Name: "secret", Meaning: "signing secret, SEC…, if the bot requires signatures, 加签", Secret: true, Usual: true}),
	robot(notices.Feishu, "a group bot in Feishu, 飞书, or Lark", Setting{Name: "secret", Meaning: "signing secret, if the bot requires signatures, 签名校验", Secret: true, Usual: true}),
	{
		Name: "mail", Short: "email over SMTP",
		Settings: append([]Setting{
			{Name: "server", Meaning: "host, or host:port; default port 587", Required: true, outgoing: true},
			{Name: "user", Meaning: "SMTP user name", Usual: true},
			{Name: "password", Meaning: "SMTP password", Secret: true, Usual: true},
			{Name: "from", Meaning: "the sender's address", Required: true},
			{Name: "to", Meaning: "comma-separated recipient addresses", Required: true},
		}, aboutNotices...),
		tell: func(v Values, _ *http.Client, guard *callout.Guard) (notices.Channel, error) {
			return notices.NewMail(notices.MailOptions{Server: v["server"], User: v["user"], Password: v["password"], From: v["from"], To: list(v["to"]), Guard: guard})
		},
	},
}

// ReadNotices reads who is told of what waits for them, by name; none if there is no such folder.
func ReadNotices(folder string) ([]Connection, error) {
	return readFolder(folder, NoticeKinds, ofMerchants, isClosed)
}

// OpenNotices makes the channel, and says what it is told. Nobody is called. client is nil but
// for tests.
func (c *Connection) OpenNotices(client *http.Client) (o notices.Options, err error) {
	kind, values, err := c.values()
	if err == nil {
		o, err = told(values)
	}
	if err == nil {
		guard, _ := c.guard() // values has checked it
		o.Channel, err = kind.tell(values, c.client(client), guard)
	}
	if err != nil {
		return o, fmt.Errorf("connect %s: %w", c.Name, err)
	}
	o.Name, o.Merchants = c.Name, c.Merchants
	return o, nil
}

func told(v Values) (o notices.Options, err error) {
	o.About, o.Console = list(v["about"]), v["console"]
	for _, kind := range o.About {
		if !slices.Contains(notices.Kinds(), kind) {
			return o, fmt.Errorf("about: unknown topic %q; use one of %s", kind, strings.Join(notices.Kinds(), ", "))
		}
	}
	if o.Language = explain.English; v["language"] != "" {
		known := false
		if o.Language, known = explain.Parse(v["language"]); !known {
			return o, errors.New("language: must be en, zh-Hans or zh-Hant")
		}
	}
	if o.Low, err = amounts(v["low"]); err != nil {
		return o, fmt.Errorf("low: %w", err)
	}
	return o, nil
}

// amounts reads "500 CNY, 100 USD".
func amounts(text string) (map[domain.Currency]int64, error) {
	all := map[domain.Currency]int64{}
	for _, one := range strings.FieldsFunc(text, func(c rune) bool { return c == ',' || c == '，' }) {
		words := strings.Fields(one)
		if len(words) != 2 {
			return nil, fmt.Errorf("%q is not an amount with a currency, such as 500 CNY", strings.TrimSpace(one))
		}
		if _, currency := domain.Currency(strings.ToUpper(words[0])).Scale(); currency { // CNY 500
			words[0], words[1] = words[1], words[0]
		}
		money, err := domain.ParseMoney(words[0], domain.Currency(strings.ToUpper(words[1])))
		if err != nil {
			return nil, err
		}
		all[money.Currency] = money.Minor
	}
	return all, nil
}
