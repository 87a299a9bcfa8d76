name: bank-statement
title: "camt.053, camt.054 and MT940 of banks"
for: statement
marks: [EndToEndId, CdtDbtInd, Amt]
columns:
  reference: [EndToEndId, Ustrd]
  rail_id: AcctSvcrRef
  amount: Amt
  currency: Ccy
  direction: CdtDbtInd
  status: Sts
  code: Cd
  kind: BkTxCd
  fee: Chrgs
  balance_change: NtryAmt
  counterparty_account: CtrPtyAcct
  counterparty_name: CtrPtyName
  settled_at: BookgDt
  own_account: Acct
decimal: point
