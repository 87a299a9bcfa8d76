name: taobao-items
title: "淘宝、天猫订单明细 (Taobao, Tmall: a row for each article)"
for: orders
marks: [子订单编号, 主订单编号, 买家实付金额]
columns:
  order_no: 主订单编号
  customer: [买家会员名, 买家昵称]
  total: 买家实付金额
  item: [商品标题, 标题]
  tracking_numbers: 物流单号
  other_numbers: 子订单编号
  state: 订单状态
  refunded: 退款金额
  refund_state: 退款状态
  placed_at: [订单创建时间, 订单付款时间]
  shipped_at: 发货时间
  completed_at: 确认收货时间
fixed: {currency: CNY}
rows: add
zone: Asia/Shanghai
# Not checked against a real export: none is known to be public. Programs that read this
# report deduct 退款金额 from 买家实付金额. An error here would lower the payout limit, not raise it.
totals: before_refunds
