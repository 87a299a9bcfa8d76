name: stripe-payouts
title: "Stripe: payouts, as the dashboard exports them"
for: statement
marks: [id, Amount, Status, Arrival Date (UTC)]
columns:
  reference: [Description, Statement Descriptor]
  rail_id: id
  amount: Amount
  currency: Currency
  status: Status
  code: Failure Code
  settled_at: [Created (UTC), Arrival Date (UTC)]
fixed: {direction: payout}
zone: UTC
