name: woocommerce-orders
title: "WooCommerce: orders, as its export extensions write them"
for: orders
marks: [order_id, order_number, order_date, order_total]
columns:
  order_no: [order_number, order_id]
  customer: [customer_email, billing_email, billing_phone]
  total: order_total
  item: "line_item_{n}"
  currency: order_currency
  state: [status, order_status]
  refunded: refunded_total
  refund_items: refund_items
  placed_at: [order_date, paid_date]
  completed_at: completed_date
rows: same
# In github.com/tristaneason/grizzlytargets, Sample_Order.csv of the plugin
# order-import-export-for-woocommerce, the refunded order's total is still the sum of its items,
# shipping and tax.
totals: before_refunds
