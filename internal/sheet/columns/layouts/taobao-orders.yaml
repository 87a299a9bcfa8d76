name: taobao-orders
title: "淘宝、天猫订单报表 (Taobao, Tmall: orders)"
for: orders
marks: [订单编号, 买家实际支付金额]
columns:
  order_no: 订单编号
  customer: [买家会员名, 买家昵称, 买家支付宝账号]
  total: 买家实际支付金额
  item: [宝贝标题, 商品标题]
  article_count: 宝贝种类
  tracking_numbers: 物流单号
  state: 订单状态
  refunded: 退款金额
  placed_at: [订单创建时间, 订单付款时间]
  shipped_at: 发货时间
  completed_at: 确认收货时间
fixed: {currency: CNY}
zone: Asia/Shanghai
# In github.com/makisekurisuDDL/Data_analysis, Tmall_1111/tmall_order_report.csv, every
# refunded order has 总金额 = 买家实际支付金额 + 退款金额.
totals: after_refunds
