# As retail-c, with wallets of a plausible size. None runs out, so the outcomes are the same.
orders:
  file: ../online-retail/orders.csv.gz
  id: order_id
  placed_at: ordered_at
  customer: customer_id
  total: order_total
payouts:
  file: ../online-retail/compensations.csv.gz
  id: compensation_id
  requested_at: occurred_at
  order: order_id
  customer: customer_id
  amount: amount
  currency: currency
  reason: reason
merchant: {column: country}     # or {id: M1}: one merchant for every row
timezone: Europe/London         # quota days and months, and wallet months, are counted here
policy:                         # a limit that is not named is off
  reasons_denied: [fee]
  order_window_days: 90
  amount_max: "50.00"
  order_count_max: 2
  order_percent_max: 30
  sms_exempt_max: "5.00"
# no agent: every request is the owner's, who needs no quota
wallet:
  initial: "50000.00"           # credited to each merchant before its first row
