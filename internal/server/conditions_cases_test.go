package server

import (
	"context"
	"crypto/tls"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/idp"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

// conditionCase causes a condition in a healthy shop, and removes the cause.
type conditionCase struct {
	prepare func(*watched) // before the first start; optional
	raise   func(*watched)
	clear   func(*watched) // default: what raise has left in undo
	// step moves the clock while the test waits for a scheduled job.
	step time.Duration
	// problem is the code that Home explains if the condition keeps it from opening.
	problem string
}

func onKurrent(w *watched) {
	w.kurrent = kurrenttest.NewWithoutTLS(w.t, 1)
	w.options.Open.Store = datadir.Engine{Address: w.kurrent.URL()}
}

func payAfterRepair(w *watched) {
	w.repair()
	w.pay()
}

func takeOver(w *watched) {
	w.options.Open.TakeOver = w.service.BackupGate.State().ReplacedBy
	w.restart()
}

// limitLog lets the log on JetStream grow by so many bytes, or without a limit if that is -1.
func (w *watched) limitLog(room int64) {
	conn := valueOf(w.nats.Dial(w.t.Context()))
	defer conn.Close()
	js := valueOf(jetstream.New(conn))
	log := valueOf(valueOf(js.Stream(w.t.Context(), "AMENDS")).Info(w.t.Context()))
	log.Config.MaxBytes = room
	if room > 0 {
		log.Config.MaxBytes += int64(log.State.Bytes)
	}
	valueOf(js.UpdateStream(w.t.Context(), log.Config))
}

func bankCase(status int) conditionCase {
	return conditionCase{clear: payAfterRepair, raise: func(w *watched) {
		w.fail("/bank/payments", status, "")
		w.request("5.00", somePayee)
	}}
}

// scheduleImport reports a complete import of orders, and promises the next.
func scheduleImport(within time.Duration) func(*watched) {
	return func(w *watched) {
		w.must(w.m1.PutOrderSchedule(w.t.Context(), types.OrderSchedule{NextWithin: int(within.Seconds())}))
	}
}

func missingFileCase(name string) conditionCase {
	return conditionCase{raise: func(w *watched) {
		content := w.read(name)
		w.restart(func() { w.must(os.Remove(w.home.Path(name))) })
		w.undo = func() { w.restart(func() { w.write(name, content) }) }
	}}
}

func bucketCase(strict string) conditionCase {
	return conditionCase{
		prepare: func(w *watched) {
			w.bucket = s3test.New(w.t)
			w.env["AMENDS_BACKUP_TO"], w.env["AMENDS_BACKUP_STRICT"] = w.bucket.Address("shop"), strict
		},
		raise: func(w *watched) {
			w.bucket.SetDown(true)
			w.request("5.00", somePayee)
			poll.Until(w.t, "the upload to be overdue", func() bool { return w.service.BackupGate.State().Overdue })
		},
		clear: func(w *watched) { w.bucket.SetDown(false) },
	}
}

// conditionCases has a case for each row of conditions.Table.
var conditionCases = map[string]conditionCase{
	"replaced": {
		raise: func(w *watched) {
			w.restart(func() {
				other := w.node(w.t, w.env)
				copyFiles(w, other)
				other.start()
				other.await("replaced", true, 0)
				takeOver(other)
				poll.Until(w.t, "the takeover", func() bool { return !other.service.BackupGate.State().TakingOver })
				other.stop()
				// The other server may have notified the same channel before it took over.
				w.mu.Lock()
				w.titles = nil
				w.mu.Unlock()
			})
		},
		clear: takeOver,
	},
	"history_lost": {prepare: onKurrent, raise: func(w *watched) {
		earlier := w.kurrent.Copy()
		w.pay()
		later := w.kurrent.Copy()
		w.kurrent.Restore(earlier)
		w.undo = func() { w.kurrent.Restore(later) }
	}},
	"merchant_loading": {prepare: onKurrent, raise: startSlowLoad},
	"recovery": {
		raise: startRecovery,
		clear: func(w *watched) { w.must(w.service.Ledger.EndRecovery(w.t.Context(), domain.EndRecovery{})) },
	},
	"restore_unchecked": restoreUncheckedCase,
	"restore_quotas":    restoreQuotasCase,
	"restore_logins":    restoreLoginsCase,
	"clock": {
		raise: func(w *watched) { w.restart(func() { w.skipped.Add(int64(-8 * time.Hour)) }) },
		clear: func(w *watched) { w.restart(func() { w.skipped.Add(int64(8 * time.Hour)) }) },
	},
	"clock_unverified": { // a test clock has no references, so the case records what a long pause does
		raise: func(w *watched) {
			w.restart(func() {
				w.must(w.home.ChangeConfirmation(w.t.Context(), func(c *datadir.Confirmation) { c.Unverified = w.now() }))
			})
		},
		clear: func(w *watched) {
			w.must(w.home.ChangeConfirmation(w.t.Context(), func(c *datadir.Confirmation) { *c = datadir.Confirmation{ID: "confirmed", At: w.now()} }))
		},
	},
	"disk_full": {
		prepare: func(w *watched) {
			w.nats = natstest.New(w.t)
			w.options.Open.Store = datadir.Engine{Address: w.nats.URL}
		},
		raise: func(w *watched) {
			w.limitLog(1)
			_, err := w.m1.Credit(w.t.Context(), types.Movement{Money: yuan("1.00"), Reference: "bank-2"})
			if err == nil {
				w.t.Fatal("the log took an event")
			}
		},
		clear: func(w *watched) {
			w.limitLog(-1)
			w.pay()
		},
	},
	// The disk's size is the one thing that is simulated: a test cannot fill a real one.
	"disk_low": {raise: func(w *watched) { w.free.Store(500 << 20) }, clear: func(w *watched) { w.free.Store(100 << 30) }},
	"log_unavailable": {
		prepare: onKurrent,
		raise:   func(w *watched) { w.kurrent.Stop() },
		clear:   func(w *watched) { w.kurrent.Start() },
		problem: "LOG_UNAVAILABLE",
	},
	"database_unavailable": {
		prepare: func(w *watched) {
			w.database = newDatabase(w.t)
			w.options.Open.Views = w.database.url
		},
		raise: func(w *watched) { w.database.setDown(true) },
		clear: func(w *watched) { w.database.setDown(false) },
	},
	"stream_damaged": {
		prepare: onKurrent,
		raise:   func(w *watched) { w.kurrent.SetMetadata("amends-merchant-m1", `{"$maxCount":1}`) },
		clear:   func(w *watched) { w.kurrent.SetMetadata("amends-merchant-m1", `{}`) },
	},
	"backup_waiting": bucketCase("on"),
	"backup_failing": bucketCase("off"),
	"backup_lost": {
		raise: func(w *watched) { w.restart(func() { w.must(os.RemoveAll(w.env["AMENDS_BACKUP_TO"])) }) },
		clear: func(w *watched) {
			w.must(backup.Confirm(w.t.Context(), w.home, valueOf(backup.LastDestination(w.home))))
		},
	},
	"backup_old": {
		raise: func(w *watched) {
			delete(w.env, "AMENDS_BACKUP_TO")
			w.restart()
			w.skipped.Add(int64(27 * time.Hour))
		},
		clear: func(w *watched) {
			valueOf(w.service.Backups(w.home).BackUp(w.t.Context(), w.t.TempDir(), backup.Options{Now: w.now()}))
		},
	},
	"recovery_key_unsaved": recoveryKeyUnsavedCase,
	"sms_simulated":        smsSimulatedCase,
	"rail_missing":         missingFileCase("rails/http.yaml"),
	"rail_blocked":         bankCase(http.StatusUnauthorized),
	"rail_unreachable":     bankCase(http.StatusBadGateway),
	"payout_stuck": {clear: payAfterRepair, raise: func(w *watched) {
		w.fail("/bank/payments", http.StatusConflict, `{"code":"other_content"}`)
		w.request("5.00", somePayee)
	}},
	"payouts_waiting": {
		prepare: func(w *watched) { w.write("rails/http.yaml", w.read("rails/http.yaml")+"at_once: 1\n") },
		raise: func(w *watched) { // calls without a deadline, so that they wait however slow the test is
			held, release := context.WithCancel(w.t.Context())
			w.fault.Store(new(func(_ http.ResponseWriter, r *http.Request) bool {
				if path.Base(r.URL.Path) == "slow" {
					<-held.Done()
				}
				return false
			}))
			for range 20 {
				go w.service.SharedRails()[0].Query(held, "slow")
			}
			w.undo = release
		},
		step: time.Second,
	},
	"sms_missing": missingFileCase("sms.yaml"),
	"sms_failing": {
		raise: func(w *watched) {
			w.fail("/sms", http.StatusBadGateway, "")
			w.request("30.00", somePayee)
		},
		clear: func(w *watched) {
			w.repair()
			w.request("30.00", somePayee)
		},
	},
	"claims_disabled": {
		prepare: func(w *watched) { w.options.Open.ClaimURL = "https://pay.example" },
		raise: func(w *watched) {
			payout := w.request("5.00", "")
			w.options.Open.ClaimURL = ""
			w.restart()
			w.undo = func() { valueOf(w.m1.Cancel(w.t.Context(), payout, "", asOwner)) }
		},
	},
	"view_stopped": {raise: func(w *watched) {
		views := valueOf(sql.Open("sqlite", w.home.Views()))
		writer := valueOf(views.Conn(w.t.Context()))
		poll.For(w.t, func() error {
			_, err := writer.ExecContext(w.t.Context(), "BEGIN IMMEDIATE")
			return err
		})
		valueOf(w.m1.Credit(w.t.Context(), types.Movement{Money: yuan("1.00"), Reference: "bank-2"}))
		w.undo = func() { w.must(errors.Join(writer.Close(), views.Close())) }
	}},
	"funds_short": {
		raise: func(w *watched) {
			w.fail("/bank/balances", http.StatusOK, `{"balances":[{"available":"1.00","currency":"CNY"}]}`)
		},
		clear: func(w *watched) { w.repair() },
		step:  10 * time.Minute,
	},
	"statement_missing": {
		raise: func(w *watched) {
			w.fail("/bank/statements/"+w.now().UTC().AddDate(0, 0, 1).Format(time.DateOnly), http.StatusBadGateway, "")
		},
		clear: func(w *watched) { w.repair() },
		step:  time.Hour,
	},
	"notices_failing": {
		prepare: func(w *watched) {
			w.write("notices/second.yaml", "kind: wecom\naddress: "+w.secret("bot", w.url+"/second?key=2"))
		},
		raise: func(w *watched) {
			w.fail("/second", http.StatusOK, `{"errcode":45009,"errmsg":"api freq out of limit"}`)
			w.free.Store(500 << 20)
			for range 4 {
				w.pass(untilEnd)
			}
		},
		clear: func(w *watched) {
			w.fail("/second", http.StatusOK, `{"errcode":0}`)
			valueOf(w.api.TestNotification(w.t.Context(), "second"))
		},
	},
	"imports_stopped": {raise: scheduleImport(time.Minute), clear: scheduleImport(24 * time.Hour), step: time.Minute},
	"feed_failing": {step: time.Second, raise: func(w *watched) {
		server := natstest.New(w.t)
		w.restart(func() { w.env["AMENDS_NATS"] = server.URL })
		server.Kill()
		w.await("feed_failing", true, time.Minute)
		w.undo = server.Start
	}},
	"component_failed": {step: time.Minute, raise: func(w *watched) {
		provider := idp.New(w.t, nil)
		network := &cutOff{next: provider.Client().Transport}
		w.file.Providers = append(w.file.Providers, valueOf(identity.NewProvider(identity.ProviderOptions{
			Name: "sso", Issuer: provider.URL, Audience: "amends", Clock: clock.Movable(w.now), Client: &http.Client{Transport: network},
			Mapping: identity.Mapping{Role: []string{"role"}, Roles: map[string]domain.Role{"ops": domain.RolePlatform}},
		})))
		w.restart()
		w.undo = func() { network.up.Store(true) }
	}},
	"webhooks_stopped": {step: 3 * time.Hour, raise: func(w *watched) {
		w.fail("/hook", http.StatusBadGateway, "")
		hook := valueOf(w.m1.AddWebhook(w.t.Context(), types.WebhookPut{Address: w.url + "/hook"}))
		w.pay()
		w.undo = func() { w.must(w.m1.RemoveWebhook(w.t.Context(), hook.ID)) }
	}},
	"certificate_expiring": {raise: func(w *watched) {
		w.options.Cert, w.options.Key = filepath.Join(w.t.TempDir(), "cert.pem"), filepath.Join(w.t.TempDir(), "key.pem")
		trusted := selfsigned.Write(w.t, w.options.Cert, w.options.Key) // valid for an hour
		w.browser.Transport = &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trusted}}
		w.restart()
		w.skipped.Add(int64(45 * time.Minute))
		w.undo = func() { w.restart(func() { w.options.Cert, w.options.Key = "", "" }) }
	}},
	"token_expiring": {raise: func(w *watched) {
		token, issued, err := w.service.ring.Issue(w.t.Context(), identity.Grant{Subject: "backend", Role: domain.RolePlatform, TTL: 8 * 24 * time.Hour})
		w.must(err)
		backend := valueOf(client.New(w.service.Address, client.Options{Tokens: client.Token(token)}))
		valueOf(backend.Caller(w.t.Context()))
		w.skipped.Add(int64(7 * 24 * time.Hour))
		w.await("token_expiring", false, 0) // nobody has used it lately
		valueOf(backend.Caller(w.t.Context()))
		w.undo = func() { valueOf(w.service.ring.RevokeToken(w.t.Context(), issued.ID)) }
	}},
	"settings_unapplied": {raise: func(w *watched) {
		w.write("rails/http.yaml", strings.Replace(w.read("rails/http.yaml"), "/bank", "/bank/", 1))
		w.undo = func() { w.restart() }
	}},
	"rail_incomplete": {
		raise: func(w *watched) { w.write("staged/rails/alipay.yaml", "kind: alipay\napp_id: \"1\"\nkey: env:KEY\n") },
		clear: func(w *watched) {
			w.write("staged/rails/alipay.yaml", w.read("staged/rails/alipay.yaml")+"app_cert: env:CERT\n")
		},
	},
	"tests_not_voided": {prepare: rehearseSecondShop, raise: goLiveWithoutVoiding, clear: func(w *watched) {
		valueOf(w.api.Merchant("m2").VoidTests(w.t.Context()))
	}},
	"limit_exceeds": {
		raise: func(w *watched) {
			w.write("staged/rails/wechat.yaml", "kind: wechat\nmchid: \"1\"\nappid: wx1\nserial: A\nkey: env:KEY\napi_key: env:KEY\n")
		},
		clear: func(w *watched) {
			valueOf(w.api.PublishPolicy(w.t.Context(), "standard", testpolicy.Only(`{"amount_max":{"amount":"200.00","currency":"CNY"},"order_states_denied":["cancelled"]}`)))
		},
	},
}

// copyFiles clones a data directory without the name of its backup series, so the copy starts its own.
func copyFiles(from, to *watched) {
	from.must(fs.WalkDir(os.DirFS(string(from.home)), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() && path.Base(name) != datadir.SeriesCursor+".cursor" {
			to.write(name, from.read(name))
		}
		return err
	}))
}

// cutOff is a network that is down until up is set.
type cutOff struct {
	next http.RoundTripper
	up   atomic.Bool
}

func (c *cutOff) RoundTrip(r *http.Request) (*http.Response, error) {
	if !c.up.Load() {
		return nil, fmt.Errorf("no route to %s", r.URL.Host)
	}
	return c.next.RoundTrip(r)
}
