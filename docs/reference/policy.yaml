# Platform policy: the rules and limits that apply to payouts.
#
# A key that is omitted or commented out gets its default, and the value none lifts it. Each value
# here is the default, unless its comment names another. Limits are inclusive: a value equal to the
# limit passes.
#
# Quote amounts and percentages, but not other numbers. Write amounts with all the currency's
# decimal places.
#
# Check it with   amends policy check FILE,   publish it with   amends policy publish FILE

# Merchants are assigned to a policy by its name. Versions are numbered from 1.
name: standard
currency: CNY

# ---- Eligibility ----

# Cooperation modes of merchants that may open the service. If both this and eligible_entity_types
# are none, every merchant that is not listed as ineligible may.
# Default: none.
# Why: the marketplace offers the service to merchants in this mode.
eligible_modes: [POP-SOP]

# Entity types of merchants that may open the service, whatever their mode.
# Default: none.
# Why: the marketplace offers it to these types as well: Jingxi enterprises (京喜企業) and sole traders
# (京喜個體), small-shop sole traders (小店個體).
eligible_entity_types: [jingxi_enterprise, jingxi_sole_trader, small_shop_sole_trader]

# Cooperation modes that cannot open the service. This overrides the eligible lists.
# Default: none.
# Why: the marketplace does not offer it in these modes; CARD means card codes (卡密).
ineligible_modes: [FBP, LOC, CARD, SCF, FCS]

# Entity types that cannot open the service. This overrides the eligible lists.
# Default: none.
# Why: the marketplace does not offer it to natural persons.
ineligible_entity_types: [natural_person]

# If true, only invited merchants may open the service. Merchants that already opened it are not
# affected.
# Default: false.
# Why: a platform enables it for a staged rollout.
# rollout: true

# The merchant must manage its own after-sales service.
# Default: false.
# Why: only merchants that handle their own complaints need to compensate customers.
self_after_sales_required: true

# The merchant's enterprise wallet must be open.
# Default: false.
# Why: payouts are paid from it.
wallet_required: true

# Payouts stop if the merchant's profile gives wallet_open as false. Unlike wallet_required, it lets
# a profile leave that out.
closed_wallet_stops: true

# The version of the agreement that the owner must have accepted. A new version stops payouts until
# the owner accepts it. With none, any version will do.
# Default: none.
# Why: every merchant accepts an agreement before using the service.
agreement_version: "1.1"

# ---- Orders and reasons ----

# Every request must identify the customer.
# Why: customer limits and duplicate detection depend on it.
customer_required: true

# Every request must refer to an order that exists in the order source.
# Why: a payout compensates for a purchase.
order_required: true

# An agent can request a payout on an order that is not stored yet, by typing its total and
# customer. It always needs approval.
# Default: false.
# Why: a shop that uploads its orders lacks the newest ones.
# typed_orders: true

# Order states that block payouts: before_payment, locked, cancelling, cancelled, refunded, paid,
# shipped, completed, refund_open, or a status specific to the order source. Unrecognized statuses
# also block payouts: see order_states.
# Why: before payment, while it is locked, and when it is being cancelled or was refunded, the order
# itself settles the money.
order_states_denied: [before_payment, locked, cancelling, cancelled, refunded]

# Maps the order source's own statuses to standard states: a status and one of before_payment,
# locked, cancelling, cancelled, refunded, paid, shipped, completed, refund_open on each line.
# Matching ignores case, spaces, character width and Chinese script. Entries override the built-in
# marketplace statuses.
# Default: none.
# Why: the statuses of Taobao, Tmall, JD, Pinduoduo, Douyin, Shopify, WooCommerce and Amazon are
# built in.
# order_states: {S3: paid, on hold: shipped}

# Allowed payout reasons. With none, any reason that is not denied is allowed.
# Default: none.
# Why: the reasons that marketplaces offer.
reasons_allowed: [price_difference, shipping, return_shipping, activity, goods_payment, quality, other]

# Denied payout reasons. This overrides reasons_allowed.
# Default: none.
# reasons_denied: [goods_payment]

# How long an order is eligible for payouts, from its completion or, if that is unknown, its
# placement. A day is 24 hours.
# A number of days, 1 to 3660.
# Why: marketplaces have such a limit, and each chooses its length.
order_window_days: 90

# ---- Amount and frequency limits ----

# Minimum amount per payout.
# Why: WeChat and Alipay transfers start at 0.10.
amount_min: "0.10"

# Maximum amount per payout.
# Why: QQ wallet pays 0.10 to 200.00 at a time.
amount_max: "200.00"

# Maximum number of payouts per order. Failed, expired, cancelled and rejected payouts do not count.
# A number of payouts, 1 to 1000.
# Why: Pinduoduo allows 3.
order_count_max: 3

# Maximum total of an order's payouts, as a percentage of what the customer paid, less refunds.
# Why: refunds ignore payouts, so payouts must account for refunds to keep their sum within what was
# paid.
order_percent_max: "100"

# The reason whose payouts count against allowance_amount instead of order_percent_max and
# approval_percent. It can also be paid on a refunded order. All other limits apply, and
# reasons_allowed must list it.
# Default: none.
# Why: return postage is usually repaid after the order was refunded.
allowance_reason: return_shipping

# Maximum total of an order's payouts for allowance_reason. Refunds do not lower it, and approval
# cannot override it.
# Default: none.
# Why: it covers a domestic parcel of a few kilograms.
allowance_amount: "30.00"

# A request requires a second person's approval if the order's payouts would exceed this percentage
# of what the customer paid, less refunds.
# Why: a large part of an order's price is worth a second look.
approval_percent: "30"

# approval_percent does not apply while an order's payouts total no more than this amount.
# Default: none.
# Why: on cheap orders a small sum is a large share.
approval_floor: "20.00"

# Limits that send a request for approval instead of refusing it. Approval cannot override
# permissions, the wallet balance or arrears.
# Default: none.
# Why: exceptions to these amount limits can be justified; other rules always refuse.
approval_rules: [AMOUNT_ABOVE_MAX, QUOTA_EXCEEDED, CUSTOMER_LIMIT_EXCEEDED]

# Whether the requester enters the SMS code before the approval, so that approving pays. Otherwise
# the code is sent after the approval.
# Default: false.
# code_before_approval: true

# A supervisor can approve a payout while its order's payouts add up to at most this. Above it, the
# owner decides. Unless it is none, a supervisor whose quota is disabled cannot approve either.
# Why: a supervisor is an agent, and could otherwise approve any amount unseen.
supervisor_approval_max: "500.00"

# When an owner whose login also administers the ledger confirms their own request with an SMS code
# in place of an approval: never, sole_merchant (while that login owns every merchant) or always.
# The record says that no second person approved.
# Default: none.
# owner_self_approval: sole_merchant

# Two requests look like duplicates if they have the same order and reason, however far apart. So do
# two for the same customer and amount within this many minutes. To pay both, name the first with
# --earlier (earlier_payout_no in the API). A later request with another reason passes.
# A number of minutes, 1 to 1440.
# Why: paying a customer twice is a common error.
duplicate_minutes: 10

# A request must name each payout of its order that is under way, in doubt or closed, in replaces or
# in additional_to.
# Why: a second request for a slow transfer would pay the customer twice.
name_unsettled: true

# Maximum total of a merchant's payouts per day in its time zone.
# Why: QQ wallet pays 50,000 a day.
merchant_daily_amount: "50000.00"

# Maximum total of a merchant's payouts to one customer per day in the merchant's time zone.
# Why: QQ wallet pays 2,000 a day to one person.
customer_daily_amount: "2000.00"

# Maximum number of a merchant's payouts to one customer within customer_count_days.
# A number of payouts, 1 to 1000.
# Why: more frequent payouts to one customer deserve a review.
customer_count_max: 3

# Rolling period for customer_count_max. A day is 24 hours.
# A number of days, 1 to 366.
# Why: about a month.
customer_count_days: 30

# ---- Payee accounts ----

# How to treat a payee account that is not on the order, including orders without an account and
# payouts without an order: allow, require_approval or forbid. With require_approval an agent's
# request waits for the owner and then needs an SMS code, even if it is exempt. The owner's own
# request needs no approval, but needs a code if the order has a different account.
# Why: otherwise an agent can send customers' payouts to a friend.
payee_not_on_order: require_approval

# How customers are paid: to the account on the order (order), to an account that staff type
# (typed), or through a claim link (claim). With order or typed, the console asks for an account
# that the order lacks; with claim, such a payout waits for the customer. With any of these the
# sandbox needs an account, as a real rail does. With none, the sandbox pays without an account.
# Default: none.
# payee_source: order

# Maximum number of a merchant's customers paid to one account within payee_customers_days. Payouts
# to the order's own account are not counted, nor are failed, expired, cancelled and rejected ones.
# A number of customers, 1 to 1000.
# Why: a family may share an account; more customers than that suggest fraud.
payee_customers_max: 3

# Rolling period for payee_customers_max. A day is 24 hours.
# A number of days, 1 to 366.
# Why: about a month.
payee_customers_days: 30

# With require_approval, an agent's payout to an account that its order lacks needs no approval
# while the order's payouts total at most this amount and the account has received none for another
# customer within payee_customers_days. It needs an SMS code, a cover or an exemption for typed
# accounts, and the owner reviews it afterwards. Requires payee_customers_max.
# Default: none.
# payee_review_max: "50.00"

# A payout above this amount waits for the platform's approval if its account did not come from the
# platform: staff typed it, uploaded it with the order, named the customer who claims it, or saw the
# claim link. This applies to the owner's requests too, and the owner cannot approve it.
# Default: none.
# platform_approval_above: "50.00"

# ---- Claim links ----

# If true, owners and agents can copy a payout's claim link. Each access is recorded, and
# payee_not_on_order applies to the account that claims with it: with require_approval, a link that
# an agent has seen needs the owner's approval after the claim; with forbid, staff cannot see it.
# Default: false.
# Why: whoever has the link can take the money, so by default only the platform gets it.
# claim_links_to_staff: true

# How long a customer has to claim a payout, or to correct an account that the provider rejected.
# A number of hours, 1 to 2160.
# Default: 168.
# Why: funds must not stay reserved indefinitely; a week reaches a customer who is away.
# expire_claim_hours: 72

# ---- SMS exemption (小額免密) ----

# Largest amount that an owner can exempt from SMS verification. With none, no exemption is allowed.
# Default: none.
# Why: this covers most small payouts; nothing is exempt until the owner enables it.
sms_exempt_max: "20.00"

# Maximum number of exempt payouts per account per day; further payouts require a code.
# A number of payouts, 1 to 1000000.
# Why: a per-payout threshold alone can be bypassed by splitting a payout.
sms_exempt_daily_count: 10

# Maximum total of exempt payouts per account per day; further payouts require a code.
# Why: a per-payout threshold alone can be bypassed by splitting a payout.
sms_exempt_daily_amount: "100.00"

# How long the exemption and new covers are suspended after an account's phone number changes.
# A number of hours, 1 to 8784.
# Why: changing the phone number is a common step in an account takeover.
sms_exempt_phone_hours: 24

# ---- SMS codes ----

# Largest total that an owner can let one code cover, for payouts from the session that entered it.
# With none, a code confirms only the payouts that it was sent for.
# Default: none.
# sms_cover_max: "2000.00"

# Longest time that an owner can let one code cover. It has no effect without sms_cover_max.
# A number of minutes, 1 to 1440.
# Default: 480.
# sms_cover_minutes_max: 480

# The length of a code.
# A number of digits, 4 to 10.
# Why: with at most 20 wrong codes a day, the chance of guessing one is 2 in 100,000 per day.
sms_digits: 6

# How long a code is valid.
# A number of seconds, 30 to 3600.
# Why: the strictest of the carriers' rules.
sms_seconds: 300

# Incorrect attempts after which the payout is locked until a new code is requested.
# A number of tries, 1 to 20.
# Why: enough for typing errors, too few for guessing.
sms_tries: 5

# Minimum interval between code requests.
# A number of seconds, 1 to 3600.
# Why: the strictest of the carriers' rules.
sms_resend_seconds: 60

# Maximum number of codes per payout. A code that no provider accepted counts toward neither this
# limit nor the phone limits.
# A number of codes, 1 to 100.
# Why: the strictest of the carriers' rules.
sms_sends_max: 3

# Maximum number of codes per phone number in any 60 minutes, across all merchants.
# A number of codes, 1 to 1000.
# Why: the strictest of the carriers' rules.
sms_phone_hour_max: 5

# Maximum number of codes per phone number in any 24 hours, across all merchants.
# A number of codes, 1 to 1000.
# Why: the strictest of the carriers' rules.
sms_phone_day_max: 10

# Maximum number of incorrect codes per phone number per day in the merchant's time zone, across all
# payouts.
# A number of tries, 1 to 1000.
# Why: 20 guesses a day at a 6-digit code have a 2 in 100,000 chance of success.
sms_phone_failures_max: 20

# ---- Timeouts ----

# How long after its last code an unconfirmed payout expires.
# A number of minutes, 1 to 10080.
# Why: funds must not stay reserved indefinitely.
expire_sms_minutes: 30

# How long after its request an unapproved payout expires.
# A number of hours, 1 to 8784.
# Default: 24.
# Why: funds must not stay reserved indefinitely; the built-in policy's 96 hours reach from Friday
# morning to Monday evening.
expire_approval_hours: 96

# How long an authorized payout can be held back, by arrears or a suspended service, before it
# expires.
# A number of hours, 1 to 8784.
# Default: 72.
# Why: funds must not stay reserved indefinitely; the built-in policy's 96 hours span a weekend.
expire_authorized_hours: 96

# How long after payment the money can come back. The bank's date counts, if it is known. A day is
# 24 hours.
# A number of days, 1 to 3660.
# Why: half a year; after that the payout is final.
return_days: 180

# ---- Labels ----

# Display name for payouts. Each payout keeps the label that applied when it was requested.
# Default: none.
# Why: the marketplace's current name for the service, formerly 商家直賠 (direct compensation).
label: 小額打款

# Display names for reasons, by code. Each payout keeps the label that applied when it was
# requested.
# Default: none.
reason_labels:
  activity: 活動補償
  goods_payment: 貨款
  other: 其他
  price_difference: 補差價
  quality: 商品質量
  return_shipping: 退貨運費
  shipping: 補運費
