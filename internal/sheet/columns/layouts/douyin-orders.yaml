name: douyin-orders
title: "抖店订单 (Douyin: a row for each article)"
for: orders
marks: [主订单编号, 子订单编号, 选购商品, 订单应付金额]
columns:
  order_no: 主订单编号
  total: 订单应付金额
  item: 选购商品
  tracking_numbers: 快递信息
  other_numbers: 子订单编号
  state: 订单状态
  refund_state: 售后状态
  placed_at: [订单提交时间, 支付完成时间]
  shipped_at: 发货时间
  completed_at: 订单完成时间
fixed: {currency: CNY}
rows: add
zone: Asia/Shanghai
# Not checked against a real export: none is known to be public. The report has no refunded
# amount, so nothing is deducted twice.
totals: before_refunds
