name: wechat-trades
title: "微信支付交易账单 (WeChat Pay: sales and refunds)"
for: statement
marks: [交易时间, 微信订单号, 商户订单号, 应结订单金额|总金额]
columns:
  reference: [商户退款单号, 商户订单号]
  rail_id: [微信退款单号, 微信订单号]
  in: [应结订单金额, 总金额]
  out: 退款金额
  currency: 货币种类
  status: 退款状态
  fee: 手续费
  settled_at: [退款成功时间, 交易时间]
fixed: {kind: trade}
zone: Asia/Shanghai
ends: [总交易单数]
