package notices

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// read is what an event has to tell; "" for nothing.
func (t *Teller) read(ctx context.Context, merchant string, e *eventstore.Recorded) (kind string, of about, line string, err error) {
	event, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return "", about{}, "", fmt.Errorf("read %s at revision %d of %s: %w", e.Type, e.Revision, e.Stream, err)
	}
	switch event := event.(type) {
	case domain.ApprovalRequested:
		err := t.o.View(ctx, merchant, []string{event.Payout}, func(m *domain.Merchant) {
			if p := m.Payouts[event.Payout]; p != nil && p.State == domain.AwaitingApproval {
				reason := explain.ReasonLabel(t.o.Language, p.Reason, m.Adopted.Policy.ReasonLabels[p.Reason])
				line = lineOf(event.Payout, p.Money.String(), explain.Actor(t.o.Language, p.By), reason)
			}
		})
		if err != nil || line == "" { // somebody was faster
			return "", about{}, "", err
		}
		return Approval, about{Merchant: merchant, Payout: event.Payout}, line, nil
	case domain.PayoutReturned:
		return t.readUnpaid(ctx, merchant, event.Payout, e, event)
	case domain.PayoutReminded:
		return t.readUnpaid(ctx, merchant, event.Payout, e, event)
	case domain.PayoutVoided:
		if event.StillUnpaid {
			return t.readUnpaid(ctx, merchant, event.Payout, e, event)
		}
	case domain.DisputeResolved:
		if event.StillUnpaid {
			return t.readUnpaid(ctx, merchant, event.Payout, e, event)
		}
	case domain.DeliveryChanged:
		if event.LeavesUnpaid() {
			return t.readUnpaid(ctx, merchant, event.Payout, e, event)
		}
	case domain.PayoutOutcomeUnknown:
		var money domain.Money
		err := t.o.View(ctx, merchant, []string{event.Payout}, func(m *domain.Merchant) {
			if p := m.Payouts[event.Payout]; p != nil && p.State == domain.Unknown {
				money = p.Money
			}
		})
		if err != nil || money == (domain.Money{}) { // already resolved
			return "", about{}, "", err
		}
		return Unknown, about{Merchant: merchant, Payout: event.Payout}, lineOf(event.Payout, money.String(), railtext.Name(string(t.o.Language), event.Rail)), nil
	case domain.TransferRefused:
		if event.Again {
			return "", about{}, "", nil
		}
		line = lineOf(event.Payout, event.Money.String(), railtext.Name(string(t.o.Language), event.Rail))
		return Retrying, about{Merchant: merchant, Payout: event.Payout}, line + " · " + t.providerCause(event.Cause, event.Code, event.Why), nil
	case domain.PayeeAsked: // the provider tells the customer nothing, who has long left the page
		wasUnknown := event.After == domain.Unknown
		err := t.o.View(ctx, merchant, []string{event.Payout}, func(m *domain.Merchant) {
			if p := m.Payouts[event.Payout]; p != nil && p.Confirming && (p.Attempts != nil || wasUnknown) {
				line = lineOf(event.Payout, p.Money.String())
			}
		})
		if err != nil || line == "" {
			return "", about{}, "", err
		}
		return resumed, about{Merchant: merchant, Payout: event.Payout}, line, nil
	case domain.BreakOpened:
		differ := ""
		if event.Ours != event.Theirs && event.Ours.Currency != "" && event.Theirs.Currency != "" {
			differ = t.say("notice.differ", "ours", event.Ours, "theirs", event.Theirs)
		}
		return Break, about{Merchant: merchant, Payout: event.Payout, Break: event.Break}, lineOf(cmp.Or(event.Payout, event.Reference), explain.Label(t.o.Language, explain.BreakKind, event.Kind), differ, event.Other), nil
	case domain.DisputeOpened:
		return Dispute, about{Merchant: merchant, Payout: event.Payout, Dispute: event.Dispute}, t.complaintLine(event.Dispute, event.Kind, event.Claimed), nil
	case domain.DisputeJoined:
		return Dispute, about{Merchant: merchant, Payout: event.Payout, Dispute: event.Dispute}, t.complaintLine(event.Dispute, event.Kind, event.Claimed), nil
	case domain.DisputeReminded:
		due := event.AnswerBy.UTC().Format("2006-01-02 15:04 UTC")
		return DisputeDue, about{Merchant: merchant, Payout: event.Payout, Dispute: event.Dispute}, lineOf(event.Dispute, due), nil
	case domain.PayoutPaid:
		if event.After == "" { // what was held went out: the balance is what it was
			return "", about{}, "", nil
		}
	default:
		if effect := domain.EffectOf(event); effect.Is(domain.EffectUnpaid) {
			return t.readUnpaid(ctx, merchant, effect.Payout, e, event)
		}
	}
	return Balance, about{}, "", nil
}

// balance returns the line about what a merchant has available now, and whether that is low.
func (t *Teller) balance(ctx context.Context, merchant string) (line string, low bool, err error) {
	err = t.o.View(ctx, merchant, nil, func(m *domain.Merchant) {
		left := domain.Money{Minor: m.Wallet.Available, Currency: m.Profile.Currency}
		least, watched := t.o.Low[left.Currency]
		line, low = lineOf(cmp.Or(m.Profile.Name, merchant), t.say("notice.left", "money", left)), watched && left.Minor < least
	})
	return line, low, err
}

// withShopAndOrder begins a line with the name of its merchant and the order of its payout, if it has them.
func (t *Teller) withShopAndOrder(ctx context.Context, merchant, payout, line string) string {
	if merchant == "" || line == "" {
		return line
	}
	var payouts []string
	if payout != "" {
		payouts = []string{payout}
	}
	name, order := merchant, ""
	_ = t.o.View(ctx, merchant, payouts, func(m *domain.Merchant) { // the ID will do
		name = cmp.Or(m.Profile.Name, merchant)
		if p := m.Payouts[payout]; p != nil && p.Order != "" {
			order = t.say("notice.order", "order", p.Order)
		}
	})
	return lineOf(name, order) + " · " + line
}

// complaintLine leaves out the complaint's text, which a chat group may not be entitled to read.
func (t *Teller) complaintLine(dispute, kind string, claimed *domain.Money) string {
	amount := ""
	if claimed != nil {
		amount = claimed.String()
	}
	return lineOf(dispute, explain.Label(t.o.Language, explain.DisputeKind, kind), amount)
}

// maxPart bounds a part of a line: ids may be long, and are text that others wrote.
const maxPart = 64

// lineOf joins what there is to say of one payout.
func lineOf(parts ...string) string {
	var said []string
	for _, p := range parts {
		if p = strings.Join(strings.Fields(p), " "); len(p) > maxPart {
			p = strings.ToValidUTF8(p[:maxPart], "") + "…"
		}
		if p != "" {
			said = append(said, p)
		}
	}
	return strings.Join(said, " · ")
}

func (t *Teller) say(name string, pairs ...any) string {
	return texts.In(string(t.o.Language)).Say(name, pairs...)
}

// message is what a group comes to.
func (t *Teller) message(kind string, g *group) Message {
	m := Message{Title: t.say("notice."+kind, "n", g.Count), Lines: slices.Clone(g.Lines[:min(len(g.Lines), maxLines)])}
	if more := g.Count - len(m.Lines); more > 0 {
		m.More = t.say("notice.more", "n", more)
	}
	page := map[string]string{
		Approval: "/todo", Failed: "/todo", Expiring: "/todo", Declined: "/todo", Balance: "/wallet", Break: "/todo", Unknown: "/todo", Retrying: "/todo",
		Dispute: "/todo", DisputeDue: "/todo", resumed: "/todo",
	}[kind]
	if t.o.Console == "" || page == "" {
		return m
	}
	if g.Payout != "" && kind != Break { // breaks are closed where all are listed
		page = "/records/" + url.PathEscape(g.Payout)
	}
	m.Link = strings.TrimRight(t.o.Console, "/") + page
	if g.Merchant != "" {
		m.Link += "?merchant=" + url.QueryEscape(g.Merchant)
	}
	return m
}
