-- What somebody who knows PostgreSQL would write in place of Amends: the same records,
-- wallets, quotas, figures and exposure, with the indexes that the product's views have here.
-- There is no event log, and nothing is kept twice.
CREATE SCHEMA bench_service;

CREATE TABLE merchants (merchant text PRIMARY KEY, zone text NOT NULL, open boolean NOT NULL);

-- Rows that every payout changes have room beside them, so that no index has to follow.
CREATE TABLE wallets (
	merchant   text NOT NULL REFERENCES merchants,
	currency   text NOT NULL,
	available  bigint NOT NULL CHECK (available >= 0),
	held       bigint NOT NULL DEFAULT 0 CHECK (held >= 0),
	credited   bigint NOT NULL DEFAULT 0,
	paid       bigint NOT NULL DEFAULT 0,
	entries    bigint NOT NULL DEFAULT 0,
	changed_at timestamptz NOT NULL DEFAULT now(),
	PRIMARY KEY (merchant, currency)
) WITH (fillfactor = 20);

CREATE TABLE movements (
	id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
	merchant  text NOT NULL,
	currency  text NOT NULL,
	kind      text NOT NULL,
	amount    bigint NOT NULL,
	available bigint NOT NULL,
	held      bigint NOT NULL,
	payout_no text NOT NULL,
	reference text NOT NULL DEFAULT '',
	at        timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ON movements (merchant, at, id);
CREATE INDEX ON movements (payout_no);
CREATE INDEX ON movements (merchant, at, id) WHERE kind IN ('credit', 'debit', 'return');

CREATE TABLE quotas (
	merchant       text NOT NULL,
	account        text NOT NULL,
	per_payout     bigint NOT NULL,
	daily_amount   bigint NOT NULL,
	daily_count    bigint NOT NULL,
	monthly_amount bigint NOT NULL,
	PRIMARY KEY (merchant, account)
);
CREATE TABLE quota_uses (
	merchant text NOT NULL,
	account  text NOT NULL,
	kind     text NOT NULL,
	period   date NOT NULL,
	amount   bigint NOT NULL,
	count    bigint NOT NULL,
	first_at timestamptz NOT NULL DEFAULT now(),
	last_at  timestamptz NOT NULL DEFAULT now(),
	PRIMARY KEY (merchant, account, kind, period)
) WITH (fillfactor = 20);

CREATE TABLE payouts (
	id             bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
	payout_no      text NOT NULL UNIQUE,
	merchant       text NOT NULL,
	status         text NOT NULL,
	order_no       text NOT NULL,
	customer       text NOT NULL,
	reason         text NOT NULL,
	currency       text NOT NULL,
	amount         bigint NOT NULL CHECK (amount > 0),
	order_total    bigint,
	order_refunded bigint,
	requested_at   timestamptz NOT NULL DEFAULT now(),
	day            date NOT NULL, -- of requested_at, where the merchant is
	confirmed_at   timestamptz,
	submitted_at   timestamptz,
	paid_at        timestamptz,
	requested_by   text NOT NULL,
	entry          text NOT NULL,
	rail           text NOT NULL DEFAULT '',
	rail_id        text NOT NULL DEFAULT '',
	dispute        text NOT NULL DEFAULT '',
	external       text NOT NULL DEFAULT '',
	buyer_note     text NOT NULL DEFAULT '',
	rail_note      text NOT NULL DEFAULT '',
	internal_note  text NOT NULL DEFAULT ''
);
CREATE INDEX ON payouts (merchant, requested_at, id);
CREATE INDEX ON payouts (requested_at, id);
CREATE INDEX ON payouts (order_no);
CREATE INDEX ON payouts (customer, merchant, requested_at, id);
CREATE INDEX ON payouts (requested_by, merchant, requested_at, id);
CREATE INDEX ON payouts (merchant, requested_at, id) WHERE status <> 'PAID';
CREATE INDEX ON payouts (requested_at, id) WHERE status <> 'PAID';
CREATE INDEX ON payouts (merchant, requested_at, id) WHERE dispute <> '';
CREATE INDEX ON payouts (external) WHERE external <> '';

CREATE TABLE steps (
	id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
	payout  bigint NOT NULL,
	type    text NOT NULL,
	status  text NOT NULL,
	actor   text NOT NULL,
	at      timestamptz NOT NULL DEFAULT now(),
	details text NOT NULL DEFAULT ''
);
CREATE INDEX ON steps (payout);

CREATE TABLE days (
	merchant        text NOT NULL,
	day             date NOT NULL,
	reason          text NOT NULL,
	requested_by    text NOT NULL,
	currency        text NOT NULL,
	accepted_count  bigint NOT NULL,
	accepted_amount bigint NOT NULL,
	paid_count      bigint NOT NULL DEFAULT 0,
	paid_amount     bigint NOT NULL DEFAULT 0,
	PRIMARY KEY (merchant, day, reason, requested_by, currency)
) WITH (fillfactor = 20);

CREATE TABLE orders (
	merchant    text NOT NULL,
	order_no    text NOT NULL,
	currency    text NOT NULL,
	paid        bigint NOT NULL,
	refunded    bigint NOT NULL,
	compensated bigint NOT NULL,
	payouts     bigint NOT NULL,
	suspicions  bigint NOT NULL DEFAULT 0,
	changed_at  timestamptz NOT NULL DEFAULT now(),
	PRIMARY KEY (merchant, order_no)
);
CREATE INDEX ON orders (merchant, order_no) WHERE suspicions > 0;
CREATE INDEX ON orders (merchant, order_no) WHERE paid > 0 AND paid < compensated + refunded;

-- request accepts a payout, or raises why not and leaves nothing. What many requests wait
-- for, quota and wallet, comes last, so that it is locked for as short as can be.
CREATE FUNCTION request(
	no text, shop text, agent text, minor bigint, money text, why text, from_entry text, of_order text, buyer text, total bigint, refund bigint
) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
	of_payout bigint;
	before    text;
	today     date;
	quota     quotas;
	used      quota_uses;
	wallet    wallets;
BEGIN
	SELECT (now() AT TIME ZONE zone)::date INTO today FROM merchants WHERE merchant = shop AND open;
	IF NOT FOUND THEN RAISE 'the service is not open'; END IF;
	SELECT * INTO quota FROM quotas WHERE merchant = shop AND account = agent;
	IF NOT FOUND OR minor > quota.per_payout THEN RAISE 'the agent may not pay so much'; END IF;

	INSERT INTO payouts (payout_no, merchant, status, order_no, customer, reason, currency, amount, order_total, order_refunded, day, confirmed_at, requested_by, entry)
		VALUES (no, shop, 'AUTHORIZED', of_order, buyer, why, money, minor, total, refund, today, now(), 'agent/' || agent, from_entry)
		ON CONFLICT (payout_no) DO NOTHING RETURNING id INTO of_payout;
	IF NOT FOUND THEN -- it was asked for before
		SELECT status INTO before FROM payouts WHERE payout_no = no;
		RETURN before;
	END IF;
	INSERT INTO steps (payout, type, status, actor) VALUES
		(of_payout, 'requested', 'REQUESTED', 'agent/' || agent), (of_payout, 'authorized', 'AUTHORIZED', 'agent/' || agent);
	INSERT INTO orders AS o (merchant, order_no, currency, paid, refunded, compensated, payouts) VALUES (shop, of_order, money, total, refund, minor, 1)
		ON CONFLICT (merchant, order_no) DO UPDATE
		SET paid = total, refunded = refund, compensated = o.compensated + minor, payouts = o.payouts + 1, changed_at = now();

	INSERT INTO quota_uses AS u (merchant, account, kind, period, amount, count) VALUES (shop, agent, 'day', today, minor, 1)
		ON CONFLICT (merchant, account, kind, period) DO UPDATE SET amount = u.amount + minor, count = u.count + 1, last_at = now()
		RETURNING * INTO used;
	IF used.amount > quota.daily_amount OR used.count > quota.daily_count THEN RAISE 'the quota of the day is used up'; END IF;
	INSERT INTO quota_uses AS u (merchant, account, kind, period, amount, count) VALUES (shop, agent, 'month', date_trunc('month', today)::date, minor, 1)
		ON CONFLICT (merchant, account, kind, period) DO UPDATE SET amount = u.amount + minor, count = u.count + 1, last_at = now()
		RETURNING * INTO used;
	IF used.amount > quota.monthly_amount THEN RAISE 'the quota of the month is used up'; END IF;

	INSERT INTO days AS d (merchant, day, reason, requested_by, currency, accepted_count, accepted_amount) VALUES (shop, today, why, 'agent/' || agent, money, 1, minor)
		ON CONFLICT (merchant, day, reason, requested_by, currency) DO UPDATE
		SET accepted_count = d.accepted_count + 1, accepted_amount = d.accepted_amount + minor;
	UPDATE wallets SET available = available - minor, held = held + minor, entries = entries + 1, changed_at = now()
		WHERE merchant = shop AND currency = money AND available >= minor RETURNING * INTO wallet;
	IF NOT FOUND THEN RAISE 'insufficient wallet balance'; END IF;
	INSERT INTO movements (merchant, currency, kind, amount, available, held, payout_no) VALUES (shop, money, 'hold', minor, wallet.available, wallet.held, no);
	RETURN 'AUTHORIZED';
END $$;

-- submit takes the payouts that have waited longest: once this is durable, the bank may be asked.
CREATE FUNCTION submit(most bigint) RETURNS SETOF payouts LANGUAGE sql AS $$
	WITH due AS (SELECT id FROM payouts WHERE status = 'AUTHORIZED' ORDER BY requested_at, id LIMIT most FOR UPDATE SKIP LOCKED),
	sent AS (UPDATE payouts p SET status = 'SUBMITTED', submitted_at = now(), rail = 'sandbox' FROM due WHERE p.id = due.id RETURNING p.*),
	noted AS (INSERT INTO steps (payout, type, status, actor) SELECT id, 'submitted', 'SUBMITTED', 'system/rails' FROM sent)
	SELECT * FROM sent
$$;

-- settle records what the bank has paid. One transaction at a time does so, and takes
-- figures before wallets as request does: nobody waits in a circle.
CREATE FUNCTION settle(numbers bigint[], bank_numbers text[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
	UPDATE payouts p SET status = 'PAID', paid_at = now(), rail_id = b.rail_id
		FROM unnest(numbers, bank_numbers) AS b (id, rail_id) WHERE p.id = b.id AND p.status = 'SUBMITTED';
	INSERT INTO steps (payout, type, status, actor, details)
		SELECT id, 'paid', 'PAID', 'system/rails', rail_id FROM unnest(numbers, bank_numbers) AS b (id, rail_id);
	UPDATE days d SET paid_count = paid_count + s.n, paid_amount = paid_amount + s.minor FROM (
		SELECT merchant, day, reason, requested_by, currency, count(*) AS n, sum(amount)::bigint AS minor
		FROM payouts WHERE id = ANY (numbers) GROUP BY 1, 2, 3, 4, 5
	) s WHERE (d.merchant, d.day, d.reason, d.requested_by, d.currency) = (s.merchant, s.day, s.reason, s.requested_by, s.currency);
	WITH done AS (
		SELECT id, payout_no, merchant, currency, amount, rail_id, sum(amount) OVER (PARTITION BY merchant, currency ORDER BY id)::bigint AS upto
		FROM payouts WHERE id = ANY (numbers)
	), changed AS (
		UPDATE wallets w SET held = held - s.minor, paid = paid + s.minor, entries = entries + s.n, changed_at = now()
		FROM (SELECT merchant, currency, count(*) AS n, sum(amount)::bigint AS minor FROM done GROUP BY 1, 2) s
		WHERE w.merchant = s.merchant AND w.currency = s.currency
		RETURNING w.merchant, w.currency, w.available, w.held + s.minor AS before
	)
	INSERT INTO movements (merchant, currency, kind, amount, available, held, payout_no, reference)
		SELECT merchant, currency, 'pay', amount, available, before - upto, payout_no, rail_id FROM done JOIN changed USING (merchant, currency) ORDER BY id;
END $$;
