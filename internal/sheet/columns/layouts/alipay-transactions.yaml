name: alipay-transactions
title: "支付宝交易明细 (Alipay: transactions, as the app and the website export them)"
for: statement
marks: [交易对方, 收/支, 商家订单号, 金额|金额（元）]
columns:
  reference: [商家订单号, 备注]
  rail_id: [交易订单号, 交易号]
  amount: [金额, 金额（元）]
  direction: 收/支
  status: 交易状态
  fee: 服务费（元）
  counterparty_account: 对方账号
  counterparty_name: 交易对方
  settled_at: [交易时间, 付款时间, 交易创建时间]
fixed: {currency: CNY}
zone: Asia/Shanghai
