name: shopify-orders
title: "Shopify: orders"
for: orders
marks: [Name, Email, Financial Status, Total, Currency]
columns:
  order_no: Name
  customer: [Email, Phone, Billing Phone]
  total: Total
  item: Lineitem name
  currency: Currency
  state: Financial Status
  cancelled_at: Cancelled at
  refunded: Refunded Amount
  placed_at: [Created at, Paid at]
  shipped_at: Fulfilled at
  completed_at: Fulfilled at
rows: same
# In github.com/oks234/customer_vip, orders_export_1.csv, every fully refunded order has
# Refunded Amount = Total.
totals: before_refunds
