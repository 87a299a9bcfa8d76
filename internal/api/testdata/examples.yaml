# A route's example request comes from the OpenAPI document: the `example` tags of its path parameters,
# its required query parameters and its required body fields. This file adds what the document lacks.
# TestEveryWriteRepeats and TestCrawl (internal/dev/test/acceptance) both read it.

# Values by name, for path and required query parameters that have no `example` tag.
parameters:
  attachment: none
  break: b-1
  chunk: none
  dispute: "-" # the payout's open dispute
  finding: F-17 # as in the body of raise-finding
  old: "1"
  pseudonym: c_none
  reference: r-1
  seed: example
  session: s_none
  token: t_none
  user: nobody

# Bodies by operation ID, where the document's example would be refused or would change nothing.
# Fields are added to the document's, or replace them. A string is sent as it is.
bodies:
  add-agent: {id: ned, phone: "+8613700137000"}
  add-automated-agent: {quota: {daily_amount: {amount: "100.00", currency: CNY}}}
  attach-file: "%PDF-1.4\n%%EOF\n"
  change-merchant: {name: One}
  change-owner: {id: li, phone: "+8613700137000"}
  change-phone: {phone: "+8613700137000"}
  change-quota: {daily_count: 5}
  correct-refund: {money: {amount: "0.50", currency: CNY}}
  grant-permissions: {permissions: [view]}
  open-service: {agreement: "1"}
  put-merchant:
    profile: {mode: POP-SOP, self_after_sales: true, wallet_open: true, zone: Asia/Shanghai, currency: CNY, policy: standard}
    owner: {id: boss, phone: "+8613800138000"}
  rail-callback: {rail_id: r-1}
  reject-payout: {why: too much}
  review-payouts: {payouts: [P2V7K9M4X1QRT8WY6ZJ3N]}
  set-customer-mark: {order_no: o1, marked: true}
  set-order-uploads: {allowed: true}
  set-sms-cover: {total: {amount: "0.00", currency: CNY}} # the template allows no other
  set-quota: {daily_count: 5}
