package recovery

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// noReference is how a request says that a top-up or debit has no reference.
const noReference = "-"

// repeatEvents applies the lost events that move money or take something away. It lists the others.
func (r *run) repeatEvents(ctx context.Context) error {
	others := map[string]int{}
	for _, e := range r.lost {
		if r.belongsToCase(e) {
			continue
		}
		m, key := r.o.Ledger.Merchant(e.merchant), client.WithKey("recover:"+e.id)
		action := Action{Merchant: e.merchant}
		var send func() (client.Answer[types.Changed], error)
		move := func(name string, of domain.CreditWallet, do func(context.Context, types.Movement, ...client.Option) (client.Answer[types.Changed], error)) {
			action.Action, action.Subject, action.Money = name, of.Reference, of.Money.String()
			movement := types.Movement{Money: *workflow.WireMoney(of.Money), Reference: cmp.Or(of.Reference, noReference)}
			if movement.Reference == noReference { // only the original key and actor make the client's retry a repeat
				if e.key == "" {
					r.unresolved(r.say("recover.no_reference", "merchant", e.merchant, "action", name, "money", of.Money, "event", e.id))
					return
				}
				send = func() (client.Answer[types.Changed], error) {
					return do(ctx, movement, client.WithKey(e.key), client.As(cmp.Or(e.actor, string(domain.RolePlatform))))
				}
				return
			}
			send = func() (client.Answer[types.Changed], error) {
				out, err := do(ctx, movement, key)
				// An earlier run's refusal is not final, since a reference counts once under any key.
				if p, ok := errors.AsType[*types.Problem](err); ok && p.Replayed {
					return do(ctx, movement)
				}
				return out, err
			}
		}
		switch event := e.event.(type) {
		case domain.WalletCredited:
			move(actionCredited, domain.CreditWallet(event), m.Credit)
		case domain.WalletDebited:
			move(actionDebited, domain.CreditWallet{Money: event.Money, Reference: event.Reference}, m.Debit)
		case domain.WalletAdjusted:
			action.Action, action.Subject, action.Money = actionAdjusted, event.Reference, event.Money.String()
			send = func() (client.Answer[types.Changed], error) {
				return m.Adjust(ctx, types.Adjustment{
					Category: cmp.Or(event.Reverses, event.Category), Money: *workflow.WireMoney(event.Money), Reference: event.Reference, Reverse: event.Reverses != "",
				})
			}
		case domain.TopUpReversed:
			action.Action, action.Subject, action.Money = actionReversed, event.Reference, event.TopUp.String()
			send = func() (client.Answer[types.Changed], error) {
				return m.ReverseTopUp(ctx, types.Reversal{Money: *workflow.WireMoney(event.TopUp), Reference: event.Reference, Why: event.Why})
			}
		case domain.PersonalDataErased:
			action.Action, action.Subject = actionErased, event.Pseudonym
			send = func() (client.Answer[types.Changed], error) {
				auditor := client.As(string(domain.RoleAuditor))
				answer, err := m.Erase(ctx, event.Pseudonym, event.Why, key, auditor)
				for _, other := range domain.Each(event.Others) { // not found: erased with the first
					if _, failed := m.Erase(ctx, other, event.Why, client.WithKey("recover:"+e.id+":"+other), auditor); !client.IsNotFound(failed) {
						err = cmp.Or(err, failed)
					}
				}
				return answer, err
			}
		case domain.CustomerMarked:
			action.Action, action.Subject = actionMarked, event.Pseudonym
			send = func() (client.Answer[types.Changed], error) { return repeatMark(ctx, m, event, e.id) }
		case domain.CustomerUnmarked:
			action.Action, action.Subject = actionUnmarked, event.Pseudonym
			send = func() (client.Answer[types.Changed], error) {
				return m.SetCustomerMark(ctx, types.CustomerMarkChange{Pseudonym: event.Pseudonym}, key, asOwner)
			}
		case domain.PaidElsewhereRecorded:
			action.Action, action.Subject, action.Money = actionPaidElsewhere, event.OrderNo, event.Money.String()
			send = func() (client.Answer[types.Changed], error) { return repeatPaidElsewhere(ctx, m, event, e.actor, key) }
		case domain.PaidElsewhereSourceChanged:
			if event.Removed { // the record then stays longer than it need, which is safe
				others[domain.TypeName(event)+" of "+e.merchant]++
				continue
			}
			action.Action, action.Subject, action.Money = actionPaidElsewhere, event.OrderNo, event.Money.String()
			listed := domain.PaidElsewhereRecorded{OrderNo: event.OrderNo, Money: event.Money, External: event.External, Source: event.Source}
			send = func() (client.Answer[types.Changed], error) {
				answer, err := repeatPaidElsewhere(ctx, m, listed, e.actor, key)
				answer.Replayed = true // among the actions, it would look like a second record
				return answer, err
			}
		case domain.PaidElsewhereWithdrawn:
			action.Action, action.Subject = actionWithdrawnElsewhere, event.OrderNo
			send = func() (client.Answer[types.Changed], error) {
				return m.WithdrawPaidElsewhere(ctx, event.OrderNo, event.Number, key)
			}
		case domain.AgentRemoved:
			action.Action, action.Subject = actionRemoved, event.Agent
			send = func() (client.Answer[types.Changed], error) { return m.RemoveAgent(ctx, event.Agent, key, asOwner) }
		case domain.PermissionsGranted:
			action.Action, action.Subject = actionPermissions, event.Agent
			send = func() (client.Answer[types.Changed], error) {
				return m.GrantPermissions(ctx, event.Agent, event.Permissions, key, asOwner)
			}
		case domain.PayoutCancelled, domain.PayoutReturned, domain.MerchantSuspended, domain.ServiceSuspended: // they have steps of their own
			continue
		case domain.UnpaidClosed: // so has a closing
			if event.Arrived {
				others[domain.CommandName(domain.RecordArrival{})+" of "+e.merchant+", payout "+event.Payout]++
			}
			continue
		case domain.ReturnReversed:
			others["ReturnReversed of "+e.merchant+", payout "+event.Payout]++
			continue
		default:
			others[domain.TypeName(event)+" of "+cmp.Or(e.merchant, "the platform")]++
			continue
		}
		if send == nil {
			continue
		}
		if err := r.repeat(action, send); err != nil {
			return err
		}
	}
	for _, what := range slices.Sorted(maps.Keys(others)) {
		r.check(r.say("recover.not_applied", "n", others[what], "what", what))
	}
	return nil
}

// repeatMark prefers the pseudonym, because the order may since have got another customer.
func repeatMark(ctx context.Context, m client.Merchant, e domain.CustomerMarked, id string) (client.Answer[types.Changed], error) {
	key := client.WithKey("recover:" + id)
	answer, err := m.SetCustomerMark(ctx, types.CustomerMarkChange{Marked: true, Pseudonym: e.Pseudonym}, key, asOwner)
	if client.IsNotFound(err) && e.OrderNo != "" { // the vault has lost the customer too
		return m.SetCustomerMark(ctx, types.CustomerMarkChange{Marked: true, OrderNo: e.OrderNo}, client.WithKey("recover:"+id+":order"), asOwner)
	}
	return answer, err
}

// repeatPaidElsewhere acts as the owner for staff, so that the owner can still withdraw the record.
func repeatPaidElsewhere(ctx context.Context, m client.Merchant, e domain.PaidElsewhereRecorded, actor string, options ...client.Option) (client.Answer[types.Changed], error) {
	if domain.ParseActor(actor).Role != domain.RolePlatform {
		options = append(options, asOwner)
	}
	paid := types.PaidElsewhereRequest{Money: *workflow.WireMoney(e.Money), External: e.External, Reason: e.Reason, PaidAt: workflow.OptionalTime(e.PaidAt), Note: e.Note}
	paid.Source = cmp.Or(e.Source, domain.SourceUnknown)
	return m.RecordPaidElsewhere(ctx, e.OrderNo, paid, options...)
}

func (r *run) repeat(action Action, send func() (client.Answer[types.Changed], error)) (err error) {
	var out client.Answer[types.Changed]
	if !r.request.DryRun {
		out, err = send()
	}
	switch why := rejection(err); {
	case why != "" && action.Money != "":
		r.unresolved(r.say("recover.rejected.money",
			"merchant", action.Merchant, "action", action.Action, "subject", action.Subject, "money", action.Money, "why", why))
	case why != "": // such as the removal of an agent whose addition was lost too
		r.check(r.say("recover.rejected", "merchant", action.Merchant, "action", action.Action, "subject", action.Subject, "why", why))
	case err != nil:
		return err
	case !out.Replayed:
		r.did(action)
	}
	return nil
}

// repeatCancellations keeps the ledger from paying what was cancelled in the gap.
func (r *run) repeatCancellations(ctx context.Context) error {
	open, err := r.unsubmitted(ctx)
	if err != nil {
		return err
	}
	for _, e := range r.lost {
		cancelled, ok := e.event.(domain.PayoutCancelled)
		if !ok || !slices.ContainsFunc(open, func(p types.Payout) bool { return p.PayoutNo == cancelled.Payout }) {
			continue
		}
		err := r.repeat(Action{Action: actionCancelled, Merchant: e.merchant, Subject: cancelled.Payout, Money: cancelled.Money.String()},
			func() (client.Answer[types.Changed], error) {
				m := r.o.Ledger.Merchant(e.merchant)
				cancel := m.Cancel
				if cancelled.LeavesUnpaid() {
					cancel = m.CancelStillUnpaid
				}
				_, err := cancel(ctx, cancelled.Payout, cancelled.Why, asOwner)
				return client.Answer[types.Changed]{}, err
			})
		if err != nil {
			return err
		}
	}
	return nil
}
