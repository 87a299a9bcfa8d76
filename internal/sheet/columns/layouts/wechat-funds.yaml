name: wechat-funds
title: "微信支付资金账单 (WeChat Pay: entries of the account)"
for: statement
marks: [资金流水单号, 收支类型, 收支金额(元), 业务凭证号]
columns:
  reference: [业务凭证号, 备注]
  rail_id: 微信支付业务单号
  amount: 收支金额(元)
  direction: 收支类型
  kind: 业务类型
  balance: 账户结余(元)
  settled_at: 记账时间
fixed: {currency: CNY}
zone: Asia/Shanghai
ends: [资金流水总笔数]
