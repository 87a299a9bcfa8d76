name: cmb
title: "招商银行交易流水 (China Merchants Bank)"
for: statement
marks: [记账日期, 交易金额, 联机余额]
columns:
  reference: [客户摘要, 交易摘要]
  amount: 交易金额
  currency: 货币
  balance: 联机余额
  counterparty_name: 对手信息
  settled_at: 记账日期
fixed: {direction: signed}
zone: Asia/Shanghai
