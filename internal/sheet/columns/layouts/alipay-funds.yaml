name: alipay-funds
title: "支付宝账务明细 (Alipay: entries of the account)"
for: statement
marks: [账务流水号, 商户订单号, 支出金额（-元）]
columns:
  reference: [商户订单号, 备注]
  rail_id: 业务流水号
  out: 支出金额（-元）
  in: 收入金额（+元）
  kind: 业务类型
  balance: 账户余额（元）
  counterparty_account: 对方账号
  settled_at: 发生时间
fixed: {currency: CNY}
zone: Asia/Shanghai
