package sim

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// Each seed switches on a part of the product's policy keys and commands. The keys come from
// policy.Keys, so a new one is drawn without a change here. A new command needs a line in
// furtherCommands; until then TestSeeds fails.

// essential are the keys that the checks rely on, and the commands without which little is paid.
var essential = []string{
	"sms_digits", "sms_phone_hour_max", "sms_phone_day_max",
	domain.CommandName(domain.RequestPayout{}), domain.CommandName(domain.ConfirmSMS{}),
}

// uses reports whether the seed has a policy key or a command.
func (w *world) uses(name string) bool {
	return w.basic || slices.Contains(essential, name) || chance(source(w.seed, "uses "+name), 70)
}

// reach notes that a policy key was in force, a command was accepted or an event was stored.
func (w *world) reach(name string) { w.reached.Store(name, true) }

func must(err error) {
	if err != nil {
		panic("sim: " + err.Error())
	}
}

func convert[T any](from any) (to T) {
	text, err := json.Marshal(from)
	must(cmp.Or(err, json.Unmarshal(text, &to)))
	return to
}

// policyFor draws a policy with the seed's keys. Those that limitsFor leaves out get their default,
// or a value of their kind.
func (w *world) policyFor(s *shop) domain.Policy {
	tuned := w.cast.limitsFor(w.rng, s)
	if w.basic {
		return tuned
	}
	values, defaults := convert[map[string]any](tuned), convert[map[string]any](domain.DefaultPolicy(s.currency))
	for _, key := range policy.Keys() {
		switch {
		case !w.uses(key.Name):
			delete(values, key.Name)
		case values[key.Name] != nil:
		case defaults[key.Name] == nil || choices[key.Name] != nil:
			values[key.Name] = drawValue(w.rng, key, s)
		case chance(w.rng, 40) || key.Name == "payee_customers_max": // reviews need it
			values[key.Name] = defaults[key.Name]
		}
	}
	for {
		p := convert[domain.Policy](values)
		if p.CustomerCountMax == 0 || p.CustomerCountDays == 0 {
			p.CustomerCountMax, p.CustomerCountDays = 0, 0
		}
		invalid, ok := errors.AsType[*domain.Invalid](p.Validate())
		if !ok {
			return p
		}
		if values[invalid.Field] == nil {
			must(invalid)
		}
		delete(values, invalid.Field) // it needs a key that is off
	}
}

var choices = map[string][]string{
	"owner_self_approval": domain.SelfApprovalModes(), "payee_source": domain.PayeeSources(),
	"allowance_reason":   {domain.ReasonShipping, domain.ReasonOther},
	"payee_not_on_order": append(domain.PayeeModes(), domain.PayeeRequireApproval, domain.PayeeRequireApproval),
}

func drawValue(r *rand.Rand, key policy.Key, s *shop) (value any) {
	switch {
	case choices[key.Name] != nil:
		return pick(r, choices[key.Name]...)
	case key.Name == "name_unsettled":
		return chance(r, 60)
	case key.Kind() == policy.Amount:
		return s.money(500 + r.Int64N(6_000))
	case key.Kind() == policy.Count:
		least, most := key.Range()
		return min(most, least+r.IntN(60))
	}
	must(yaml.Unmarshal([]byte(key.Example), &value))
	return value
}

// next draws one of the seed's commands for a merchant.
func (w *world) next(s *shop) deed {
	if w.basic {
		return w.basicCommand(s)
	}
	for {
		draw := w.basicCommand
		if chance(w.rng, 25) {
			draw = w.furtherCommand
		} else if chance(w.rng, 12) {
			draw = w.payAgain
		}
		if d := draw(s); w.uses(domain.CommandName(d.c)) {
			return w.vary(s, d)
		}
	}
}

const robot = "robot"

// vary adds what the API would: sessions, administrators, typed accounts and programs.
func (w *world) vary(s *shop, d deed) deed {
	r := w.rng
	session := "session of " + d.by.ID + pick(r, "", "", "", "", " elsewhere")
	administrator := pick(r, "", domain.AdministratorSole, domain.AdministratorShared)
	switch c := d.c.(type) {
	case domain.RequestPayout:
		c.Session, c.Administrator = session, administrator
		b := w.observer.judge.shops[domain.MerchantStream(s.id)]
		reviewable := b != nil && b.policy.PayeeReviewMax != nil && b.policy.PayeeNotOnOrder == domain.PayeeRequireApproval && chance(r, 50)
		if reviewable {
			c.Claim, c.Money.Minor = "", 50+r.Int64N(200)
		}
		if reviewable || c.Claim == "" && chance(r, 30) {
			who := fmt.Sprint(r.IntN(12))
			c.Payee = "account " + who
			c.Account = &domain.PayeeAccount{Pseudonym: c.Payee, ID: "account id " + who, Origin: domain.PayeeAdded}
		} else if w.uses(domain.CommandName(domain.AddAutomatedAgent{})) && chance(r, 15) {
			d.by, c.Session = byAgent(robot), ""
		}
		if b != nil && c.Replaces == "" && chance(r, 60) {
			b.nameUnsettled(&c.PayoutTerms)
		}
		d.c = c
	case domain.ConfirmSMS:
		c.Session = session
		d.c = c
	case domain.ApprovePayout:
		if c.Administrator = administrator; chance(r, 20) {
			d.by = byAgent(pick(r, s.agents...))
		}
		d.c = c
	}
	return d
}
