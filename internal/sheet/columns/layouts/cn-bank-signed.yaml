name: cn-bank-signed
title: "银行账户明细 (ICBC, CMB, ABC, BoCom and other banks: one amount column)"
for: statement
marks:
  - 记账日期|入账日期|会计日期|交易日期|交易日|交易时间
  - 交易金额|发生额|金额|收支
  - 余额|账户余额|本次余额|交易后余额|借贷|借/贷|借贷标志|借贷方向|借贷状态|收/支
columns:
  amount: [交易金额, 发生额, 金额, 收支]
  direction: [借贷, 借/贷, 借贷标志, 借贷方向, 借贷状态, 收/支]
  reference: [业务参考号, 企业流水号, 用途, 交易用途, 附言, 交易附言, 摘要, 交易摘要, 备注, 交易备注]
  rail_id: [交易流水号, 流水号, 核心流水号, 账户明细编号-交易流水号, 日志号]
  currency: [记账币种, 币种, 货币, 币别]
  kind: [交易类型, 交易名称]
  status: 交易状态
  own_account: [本方账号, 本方账户]
  balance: [余额, 账户余额, 本次余额, 交易后余额]
  counterparty_account: [对方账号, 对方账户, 对方卡号, 对方帐号, 对方账号/卡号, 对方卡号/账号, 对手账号, 交易对手账号, 收(付)方账号, 对方账号与户名]
  counterparty_name: [对方户名, 对方名称, 对方账户名称, 对方账户名, 对方单位, 对方单位名称, 对手户名, 对手名称, 交易对手名称, 收(付)方名称, 对手信息]
  settled_at: [记账日期, 入账日期, 会计日期, 交易日期, 交易日, 交易时间]
zone: Asia/Shanghai
