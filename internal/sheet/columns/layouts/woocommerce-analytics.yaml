name: woocommerce-analytics
title: "WooCommerce: orders, as Analytics downloads them"
for: orders
marks: ["Order #", Status, Customer type]
columns:
  order_no: "Order #"
  total: [N. Revenue (formatted), Net sales, N. Revenue]
  item: "Product(s)"
  state: Status
  placed_at: Date
# A refund is a row of its own, dated when it was made, with the order's number and a negative
# amount: github.com/woocommerce/woocommerce-admin/issues/2002. Newer versions have only Net sales,
# which excludes tax and shipping: github.com/woocommerce/woocommerce/issues/51152.
totals: before_refunds
negative: refund
