name: pinduoduo-orders
title: "拼多多订单 (Pinduoduo: orders)"
for: orders
marks: [订单号, 用户实付金额(元), 商家实收金额(元)]
columns:
  order_no: 订单号
  total: 用户实付金额(元)
  item: 商品
  tracking_numbers: 快递单号
  state: 订单状态
  refunded: 退款金额(元)
  refund_state: 售后状态
  placed_at: [订单成交时间, 支付时间]
  shipped_at: 发货时间
  completed_at: 确认收货时间
fixed: {currency: CNY}
zone: Asia/Shanghai
# Not checked against a real export: none is known to be public. pdd_analyzer/engine.py in
# github.com/mingjiu999i-rgb/pdd-order-profit-analyzer deducts refunds from this report's amounts.
totals: before_refunds
