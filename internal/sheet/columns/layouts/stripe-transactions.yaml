name: stripe-transactions
title: "Stripe: balance transactions, as the dashboard exports them"
for: statement
marks: [id, Source, Net, Available On (UTC)]
columns:
  reference: Description
  rail_id: Source
  amount: Amount
  currency: Currency
  kind: Type
  fee: Fee
  settled_at: Created (UTC)
fixed: {direction: signed}
zone: UTC
