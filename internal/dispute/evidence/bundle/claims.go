package bundle

import (
	"cmp"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Claims are what a bundle proves and what it does not, in words that a lawyer understands.
func (b *Bundle) Claims(c *Checked, lang string) (proven, not []string) {
	say := texts.In(lang).Say
	at := func(t time.Time) string { return t.UTC().Format(time.RFC3339) }
	proven = append(proven, say("evidence.sealed", "ledger", b.Ledger, "made", at(b.MadeAt)), say("evidence.included", "events", c.Events, "size", c.Size))
	last, whole := b.whole()
	if whole {
		proven = append(proven, say("evidence.whole", "last", last))
	}
	switch {
	case c.Story.Story == nil:
		not = append(not, say("evidence.not.release", "release", b.Release))
	case c.Replayed:
		proven = append(proven, say("evidence.told", "payout", b.Payout))
	default:
		proven = append(proven, say("evidence.steps", "payout", b.Payout))
		if whole && !c.Story.Decision.Again {
			not = append(not, say("evidence.not.again"))
		}
	}
	if !whole {
		not = append(not, say("evidence.not.gaps"), say("evidence.not.complete"))
	}
	if c.Story.Story != nil && c.Story.Scope != nil {
		not = append(not, say("evidence.not.order"))
		if c.Story.Scope.Records != nil && !whole {
			not = append(not, say("evidence.not.records"))
		}
	}
	for _, e := range b.Withheld {
		not = append(not, say("evidence.not.withheld", "revision", e.Revision, "type", e.Type))
	}
	if c.Story.Story != nil && c.Story.Statement != "" {
		not = append(not, say("evidence.not.statement", "statement", c.Story.Statement))
	}
	for _, a := range c.Attachments {
		kind := say("evidence.kind." + a.Event.Kind)
		if a.Event.Kind == domain.AttachmentReceipt && c.Story.Story != nil && replay.Conclude(c.Story.Story).Simulated {
			kind = say("evidence.kind.simulated_receipt")
		}
		if a.Status == AttachmentIncluded {
			proven = append(proven, say("evidence.attachment", "kind", kind, "hash", a.SHA256))
		} else {
			not = append(not, say("evidence.not.attachment", "kind", kind, "hash", a.SHA256, "why", say("evidence.status."+a.Status)))
		}
	}
	witnessed := false
	for _, w := range c.Witnesses {
		if w.Checked {
			witnessed = true
			proven = append(proven, say("evidence.witnessed", "name", w.Name, "at", at(w.At)))
		} else {
			not = append(not, say("evidence.not.checked", "name", w.Name))
		}
	}
	for _, v := range c.Values {
		if v.Proved {
			proven = append(proven, say("evidence.value", "pseudonym", v.Pseudonym, "value", v.Value.Value))
		} else {
			not = append(not, say("evidence.not.value", "pseudonym", v.Pseudonym, "value", v.Value.Value))
		}
	}
	if claim, proved := c.payeeClaim(lang); proved {
		proven = append(proven, claim)
	} else if claim != "" {
		not = append(not, claim)
	}
	if len(b.Summary) > 0 {
		not = append(not, say("evidence.not.summary"))
	}
	if !witnessed {
		not = append(not, say("evidence.not.witnessed"))
	}
	return proven, append(not, say("evidence.not.later", "size", c.Size), say("evidence.not.time"), say("evidence.not.true"))
}

// payeeClaim names the account of the payout; "" where it has none. It is proved where the
// bundle reveals the value that an event commits to.
func (c *Checked) payeeClaim(lang string) (claim string, proved bool) {
	if c.Story.Story == nil || c.Story.Payee == nil {
		return "", false
	}
	if c.Story.Decision.Outcome == domain.ConfirmRecovered { // it has its order's account, whichever was paid
		return "", false
	}
	p, key := c.Story.Payee, "evidence.not.payee"
	account := cmp.Or(p.Masked, p.Pseudonym)
	for _, v := range c.Values {
		if v.Pseudonym == p.Pseudonym && v.Proved {
			account, key, proved = vault.Mask(vault.Payee, v.Value.Value), "evidence.payee", true
		}
	}
	return texts.In(lang).Say(key, "payee", explain.Payee(explain.Lang(lang), explain.Account(explain.Lang(lang), account), p.Origin)), proved
}

// whole tells whether all events of the merchant are there, from its first one to which.
func (b *Bundle) whole() (last int64, whole bool) {
	parts := 0
	for i := range b.Parts {
		p := &b.Parts[i]
		if p.Stream != b.Stream {
			continue
		}
		parts++
		if whole = p.Opening == nil && len(p.Events) > 0 && p.Events[0].Revision == 0; whole {
			last = p.Events[len(p.Events)-1].Revision
		}
	}
	return last, whole && parts == 1
}
