name: alipay-merchant
title: "支付宝商家账单 (Alipay: entries of a merchant's account)"
for: statement
marks: [商户订单号, 账务类型, 支出（-元）]
columns:
  reference: [商户订单号, 备注]
  rail_id: [业务流水号, 支付宝交易号, 支付宝流水号]
  out: 支出（-元）
  in: 收入（+元）
  kind: 账务类型
  balance: 账户余额（元）
  counterparty_account: 对方账户
  counterparty_name: 对方名称
  settled_at: 入账时间
fixed: {currency: CNY}
zone: Asia/Shanghai
