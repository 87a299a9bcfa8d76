package server

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

// testTimeout leaves time to save before the console stops waiting.
const testTimeout = 10 * time.Second

// test tries a connection that is not saved yet. Nothing is paid.
func (s *connector) test(ctx context.Context, c *connection.Connection, phone string, lang explain.Lang) (all []types.RailTrial, sent smsTest) {
	ctx, cancel := context.WithTimeout(ctx, testTimeout)
	defer cancel()
	var found []rails.Finding
	var err error
	switch connection.GroupOf(c.Kind).Name {
	case connection.Rails:
		if _, err = c.CheckRail(); err == nil {
			found = c.ProbeRail(ctx)
		}
	case connection.SMS:
		var sender sms.Sender
		if sender, found, err = reviewSender(c); err == nil {
			sent, err = sendTestSMS(ctx, s.Home, sender, phone, lang)
		}
	case connection.Notices:
		err = c.SendTestNotice(ctx)
	case connection.Backup:
		var b bucket.Bucket
		if b, err = c.OpenBucket(); err == nil {
			err = backup.TestBucket(ctx, s.Home, b)
		}
	case connection.Shops:
		err = testShop(ctx, c)
	case connection.Claims:
		err = s.testClaimURL(ctx, c)
	}
	if err != nil {
		found = append(found, rails.Found("test", "", err))
	}
	for _, f := range found {
		all = append(all, types.RailTrial{Rail: c.Name, What: f.What, OK: f.OK, Tell: c.Redact(f.Tell)})
	}
	return all, sent
}

// reviewSender opens a new SMS provider, and returns the warnings about its settings.
func reviewSender(c *connection.Connection) (sender sms.Sender, found []rails.Finding, err error) {
	warnings, err := c.CheckSender()
	if err != nil {
		return nil, nil, err
	}
	for _, text := range warnings {
		found = append(found, rails.Found(connection.Warning, text, nil))
	}
	sender, err = c.OpenSender(nil)
	return sender, found, err
}

// checkRecoveryKey keeps a bucket from being saved while its only key is on the machine that it insures.
func (s *connector) checkRecoveryKey(ctx context.Context) error {
	saved, err := backup.KeyIsSaved(ctx, s.Store)
	if err == nil && !saved {
		return errors.New("download the recovery key first: without it nobody can read the backup")
	}
	return err
}

// ledgerCheckPath is below /claim/, which is all that a proxy for the claim pages must forward.
const ledgerCheckPath = "/claim/ledger-check"

// ledgerDigest is the same on all nodes, and says nothing about the ledger.
func (s *Service) ledgerDigest() string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte("claim pages of "+s.Checkpoints.Key().Public.String())))
}

// withLedgerCheck lets testClaimURL recognize this ledger.
func (s *Service) withLedgerCheck(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != ledgerCheckPath {
			next.ServeHTTP(w, r)
			return
		}
		fmt.Fprint(w, s.ledgerDigest())
	})
}

// testClaimURL makes sure that links, which are cash, lead to this ledger and not to a mistyped host.
func (s *connector) testClaimURL(ctx context.Context, c *connection.Connection) error {
	if err := settings.CheckClaimURL(c.Settings["url"]); err != nil {
		return fmt.Errorf("url: %w", err)
	}
	address := strings.TrimSuffix(c.Settings["url"], "/")
	if address == s.Address { // which a server behind NAT may not reach itself
		return nil
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address+ledgerCheckPath, nil)
	if err != nil {
		return err
	}
	response, err := c.Client().Do(request)
	if err != nil {
		return fmt.Errorf("url: %w", callout.Cause(err))
	}
	defer response.Body.Close()
	if body, _ := io.ReadAll(response.Body); string(body) != s.ledgerDigest() {
		return errors.New("url: this address does not lead to this ledger: check its DNS record, and that its proxy forwards /claim/")
	}
	return nil
}
