name: alipay-trades
title: "支付宝业务明细 (Alipay: sales and refunds)"
for: statement
marks: [商户订单号, 业务类型, 订单金额（元）, 商家实收（元）]
columns:
  reference: [退款批次号/请求号, 退款批次号, 商户订单号]
  rail_id: 支付宝交易号
  amount: 订单金额（元）
  fee: 服务费（元）
  settled_at: [完成时间, 创建时间]
fixed: {currency: CNY, direction: signed, kind: trade}
zone: Asia/Shanghai
