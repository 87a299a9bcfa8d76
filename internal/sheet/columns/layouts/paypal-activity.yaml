name: paypal-activity
title: "PayPal: activity download"
for: statement
marks: [Date, Time, Gross, Fee, Net, Transaction ID]
columns:
  reference: [Invoice Number, Custom Number, Note, Subject]
  rail_id: Transaction ID
  amount: Gross
  currency: Currency
  status: Status
  kind: Type
  fee: Fee
  balance: Balance
  balance_impact: Balance Impact
  counterparty_name: Name
  settled_at: Date
fixed: {direction: signed}
