name: jd-orders
title: "京东订单 (JD: orders)"
for: orders
marks: [订单号, 京东价, 订单金额, 应付金额]
columns:
  order_no: 订单号
  customer: [下单帐号, 下单账号]
  total: 应付金额
  item: 商品名称
  state: 订单状态
  placed_at: [下单时间, 付款确认时间]
  shipped_at: 订单出库时间
  completed_at: 订单完成时间
fixed: {currency: CNY}
rows: same
zone: Asia/Shanghai
# Not checked against a real export: none is known to be public. The report has no refunded
# amount, so nothing is deducted twice.
totals: before_refunds
