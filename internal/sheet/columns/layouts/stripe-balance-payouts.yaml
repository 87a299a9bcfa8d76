# The report payouts.itemized. It also has the marks of stripe-balance, so its file name sorts first.
name: stripe-balance-payouts
title: "Stripe: payout report, itemized"
for: statement
marks: [payout_id, reporting_category, gross, effective_at|effective_at_utc]
columns:
  reference: [description, payout_description]
  rail_id: payout_id
  amount: gross
  currency: currency
  direction: reporting_category
  status: payout_status
  fee: fee
  settled_at: [effective_at_utc, effective_at]
zone: UTC
