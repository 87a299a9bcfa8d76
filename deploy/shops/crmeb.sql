-- The orders of the last 180 days in CRMEB 5 (PHP), for amends orders import. See docs/operating/shop-database.md.
-- Written from the source of CRMEB 5.4.0 and the schema of 4.7.1; not run on a live shop. CRMEB 8 has other tables.
-- eb_ is the default table prefix. Amounts are yuan, and times are Unix seconds.
SET NAMES utf8mb4, time_zone = '+08:00', group_concat_max_len = 65535;
SELECT o.order_id AS order_no,
  CASE WHEN o.paid = 0 THEN IF(o.is_del OR o.is_system_del, 'cancelled', 'before_payment')
       WHEN SUM(part.refund_price * (part.refund_status = 2)) >= o.pay_price AND o.pay_price > 0 THEN 'refunded'
       -- An open refund request. Write 'refund_open' to allow payouts meanwhile.
       WHEN EXISTS (SELECT 1 FROM eb_store_order_refund r JOIN eb_store_order x ON x.id = r.store_order_id
                    WHERE x.uid = o.uid AND o.id IN (x.id, x.pid)
                      AND r.refund_type IN (1, 2, 4, 5) AND r.is_cancel = 0 AND r.is_del = 0) THEN 'locked'
       WHEN MIN(part.status IN (2, 3, -2)) THEN 'completed'
       WHEN MAX(part.status IN (1, 2, 3, 4)) THEN 'shipped'
       WHEN MAX(part.status = 0) THEN 'paid'
       ELSE CONCAT('status ', o.status) END AS state,
  CONCAT('user-', o.uid) AS customer,
  -- The service account's openid. The mini program's has the type 'routine'.
  COALESCE((SELECT CONCAT('wechat:', MIN(w.openid)) FROM eb_wechat_user w
            WHERE w.uid = o.uid AND w.user_type = 'wechat' AND w.is_del = 0 HAVING COUNT(*) = 1), '') AS payee,
  o.pay_price AS total,
  -- CRMEB marks an order as refunded whatever the amount.
  SUM(part.refund_price * (part.refund_status = 2)) AS refunded,
  'CNY' AS currency,
  FROM_UNIXTIME(o.add_time, '%Y-%m-%dT%T+08:00') AS placed_at,
  REPLACE(COALESCE((SELECT GROUP_CONCAT(JSON_UNQUOTE(JSON_EXTRACT(c.cart_info, '$.productInfo.store_name')) ORDER BY c.id SEPARATOR '; ')
                    FROM eb_store_order_cart_info c WHERE c.oid = o.id AND JSON_VALID(c.cart_info)), ''), '"', '') AS item,
  -- A split order is one purchase. The customer sees only the numbers of its parts.
  COALESCE(GROUP_CONCAT(IF(part.id = o.id, NULL, part.order_id) ORDER BY part.id SEPARATOR ' '), '') AS other_numbers,
  DATE_FORMAT(NOW(), '%Y-%m-%dT%T+08:00') AS changed_at
FROM eb_store_order o
-- uid has an index, and pid has none.
JOIN eb_store_order part ON part.uid = o.uid AND (part.pid = o.id OR part.id = o.id AND o.pid = 0)
WHERE o.pid <= 0 AND o.add_time > UNIX_TIMESTAMP() - 180 * 86400
GROUP BY o.id, o.order_id, o.uid, o.paid, o.is_del, o.is_system_del, o.status, o.pay_price, o.add_time;
