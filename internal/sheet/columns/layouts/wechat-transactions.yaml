name: wechat-transactions
title: "微信支付账单明细 (WeChat Pay: transactions, as the app exports them)"
for: statement
marks: [交易对方, 收/支, 金额(元), 商户单号]
columns:
  reference: [商户单号, 备注]
  rail_id: 交易单号
  amount: 金额(元)
  direction: 收/支
  status: 当前状态
  counterparty_name: 交易对方
  settled_at: 交易时间
fixed: {currency: CNY}
zone: Asia/Shanghai
