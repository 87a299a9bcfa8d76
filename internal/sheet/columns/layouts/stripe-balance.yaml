name: stripe-balance
title: "Stripe: balance report, itemised"
for: statement
marks: [balance_transaction_id, reporting_category, gross]
columns:
  reference: description
  rail_id: source_id
  amount: gross
  currency: currency
  kind: reporting_category
  fee: fee
  settled_at: [created_utc, available_on_utc, created, available_on, automatic_payout_effective_at_utc, automatic_payout_effective_at]
fixed: {direction: signed}
zone: UTC
