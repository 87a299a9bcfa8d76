package call

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// AllMerchants is the value of --merchant that says "all".
const AllMerchants = "-"

// Scope is what a merchant means to a command.
type Scope int

// The scopes. The zero value is that of a command which has declared none.
const (
	// OfShop acts on the merchant that is named or selected, or else on the only one. A list covers all by default.
	OfShop Scope = iota + 1
	// OfShops grants access, sends money or data, or changes limits. With several merchants it needs --merchant,
	// because a selected one must neither narrow it nor be passed over: see Call.Meant.
	OfShops
	// AcrossShops refuses to be given one merchant, because it would act on the money of others or show their data.
	AcrossShops
	// OfLedger has no use for a merchant, and ignores --merchant.
	OfLedger
)

// Scopes has each command by its path. A path stands for the commands below it, unless they are listed too.
var Scopes = map[Scope][]string{
	OfShop: {
		"request", "confirm", "resend", "approve", "reject", "cancel", "inbox", "payouts", "orders", "refusals", "stats",
		"merchant", "service", "agent", "quota", "phone", "sms-exempt", "customers", "totp", "policy show", "policy check", "user ls", "user rm",
		"wallet", "refund", "disputes", "attachments", "statement", "breaks", "export",
		"audit authority", "audit bundle", "audit detect", "audit replay", "findings", "events", "reveal", "erase", "people",
		"rails cancel", "rails sandbox next", "rails sandbox settle", "webhooks", "token ls", "token revoke",
		"recover", "restore", "context add", "context step-up", "config show",
	},
	OfShops:     {"rails add", "notices add", "token issue", "user invite", "policy publish", "policy allowance"},
	AcrossShops: {"user reset", "statement files", "statement download", "statement withdraw", "funds", "audit sample", "sms add"},
	OfLedger: {
		"audit extends", "audit key", "audit page", "audit witness", "audit witnesses", "verify",
		"rails ls", "rails test", "rails sandbox ls", "rails sandbox clear", "sms", "notices ls", "notices test", "mappings", "token check", "token keys",
		"serve", "worker", "config check", "config push", "config reference", "config rm", "context ls", "context rm", "context select", "context show",
		"doctor", "fsck", "backup", "history", "anew", "store", "projections", "clock", "bench", "demo", "backfill", "simulate", "man", "version",
	},
}

// ScopeOf returns the scope of a command line, given without the program's name.
func ScopeOf(line string) Scope {
	for words := strings.Fields(line); len(words) > 0; words = words[:len(words)-1] {
		for scope, paths := range Scopes {
			if slices.Contains(paths, strings.Join(words, " ")) {
				return scope
			}
		}
	}
	return 0
}

// NamesOne reports whether --merchant is on the command line, and does not say "all".
func (c *Call) NamesOne() bool { return c.Given("merchant") && c.Merchant != AllMerchants }

// Meant returns the merchant of a command of the scope OfShops, or "" for all. several is asked only without --merchant.
func (c *Call) Meant(ctx context.Context, several func(context.Context) (bool, error)) (string, error) {
	switch {
	case c.Given("merchant") && c.Merchant == AllMerchants:
		return "", nil
	case c.Given("merchant"):
		return c.Merchant, nil
	}
	const cure = "pass --merchant ID for one merchant, or --merchant " + AllMerchants + " for all"
	reaches, err := several(ctx)
	if err != nil {
		p := *problem.Of(err)
		p.Try = strings.TrimPrefix(p.Try+"; or "+cure, "; or ")
		return "", &p
	}
	if reaches {
		return "", &problem.Problem{Exit: problem.ExitUsage, Code: "USAGE", Message: "this command would reach other merchants too: " + cure, Try: "amends merchant ls"}
	}
	return "", nil
}

// Granted is Meant for access. saysAll is for a command that covers all merchants by its own words.
func (c *Call) Granted(ctx context.Context, saysAll bool, several func(context.Context) (bool, error)) (string, error) {
	if saysAll && !c.Given("merchant") {
		return "", nil
	}
	return c.Meant(ctx, several)
}

// HasSeveral reports whether the ledger has several merchants. It is false for a caller who cannot list them, whose
// credential is limited to one.
func (s *Session) HasSeveral(ctx context.Context) (bool, error) {
	ids, err := s.firstMerchants(ctx)
	return len(ids) > 1, err
}

// firstMerchants returns at most two IDs, which tell none, one and several apart.
func (s *Session) firstMerchants(ctx context.Context) (ids []string, _ error) {
	if s.emptyLog {
		return nil, nil
	}
	page, err := s.MerchantsPage(ctx, client.Page{Limit: 2}, s.Fresh)
	if isForbidden(err) {
		return nil, nil
	}
	for _, m := range page.Merchants {
		ids = append(ids, m.Merchant)
	}
	return ids, err
}

// Shares returns the question of Meant for a policy: whether more than one merchant has it, or another than the selected one.
func (s *Session) Shares(policy string) func(context.Context) (bool, error) {
	return func(ctx context.Context) (bool, error) {
		user := s.Call.Merchant
		for m, err := range s.Merchants(ctx, s.Fresh) {
			switch {
			case isForbidden(err): // such a key is the platform's, for publishing alone
				return false, nil
			case err != nil:
				return false, err
			case m.Policy != policy || m.Merchant == user:
			case user != "":
				return true, nil
			default:
				user = m.Merchant
			}
		}
		return false, nil
	}
}

func isForbidden(err error) bool {
	said, ok := errors.AsType[*client.Problem](err)
	return ok && said.Status == http.StatusForbidden
}

// HomeHasSeveral is Session.HasSeveral for the data directory.
func (c *Call) HomeHasSeveral(ctx context.Context) (bool, error) {
	ids, err := c.firstMerchantsAtHome(ctx)
	return len(ids) > 1, err
}

// firstMerchantsAtHome reads only the log, unless the directory is served. So it works while the settings that are
// being repaired keep the ledger from opening.
func (c *Call) firstMerchantsAtHome(ctx context.Context) (ids []string, _ error) {
	ctx, cancel := c.Bounded(ctx)
	defer cancel()
	folder, err := c.HomeFolder()
	if err != nil {
		return nil, err
	}
	h := datadir.Home(folder)
	if there, err := h.Exists(); err != nil || !there {
		return nil, err
	}
	served, err := c.DialServed(ctx, h, func(ctx context.Context, s *Session) (err error) {
		ids, err = s.firstMerchants(ctx)
		return err
	})
	if served || err != nil {
		return ids, err
	}
	log, err := datadir.InTurn(ctx, h.OpenLog)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	defer log.Close()
	for rec, err := range log.ReadAll(ctx, 0, eventstore.Filter{Types: []string{domain.TypeName(domain.MerchantRegistered{})}}, 2) {
		if err != nil {
			return nil, err
		}
		id, _ := domain.MerchantOfStream(rec.Stream)
		ids = append(ids, id)
	}
	return ids, nil
}

// CheckPayoutsMerchant is for a command that takes a payout of any merchant: with --merchant, it must be that one's.
func (s *Session) CheckPayoutsMerchant(ctx context.Context, no string) error {
	if !s.Call.Given("merchant") {
		return nil
	}
	_, err := s.Merchant(s.Call.Merchant).Payout(ctx, no, s.Fresh)
	return err
}
