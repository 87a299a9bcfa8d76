-- The orders of the last 180 days in likeshop (single merchant), for amends orders import. See docs/operating/shop-database.md.
-- Written from the source of likeshop 3.5.1; not run on a live shop.
-- ls_ is the default table prefix. Amounts are yuan, and times are Unix seconds.
-- Without indexes on ls_order_goods (order_id) and ls_user_auth (user_id), its cost is quadratic.
SET NAMES utf8mb4, time_zone = '+08:00', group_concat_max_len = 65535;
SELECT o.order_sn AS order_no,
  CASE WHEN o.refund_status = 2 OR o.pay_status = 2 THEN 'refunded'
       WHEN o.order_status = 4 THEN 'cancelled'
       WHEN o.order_status = 0 THEN 'before_payment'
       WHEN o.order_status = 1 THEN 'paid'
       WHEN o.order_status = 2 THEN 'shipped'
       WHEN o.order_status = 3 THEN 'completed'
       ELSE CONCAT('status ', o.order_status) END AS state,
  CONCAT('user-', o.user_id) AS customer,
  -- The service account's openid. The mini program's has client 1.
  COALESCE((SELECT CONCAT('wechat:', MIN(a.openid)) FROM ls_user_auth a
            WHERE a.user_id = o.user_id AND a.client = 2 HAVING COUNT(*) = 1), '') AS payee,
  -- total_amount is before discounts.
  o.order_amount AS total,
  COALESCE(o.refund_amount, 0) AS refunded,
  -- An item's refund is requested (1) or agreed and not yet paid (2).
  IF(EXISTS (SELECT 1 FROM ls_order_goods g WHERE g.order_id = o.id AND g.refund_status IN (1, 2)), 'in progress', '') AS refund_state,
  'CNY' AS currency,
  FROM_UNIXTIME(o.create_time, '%Y-%m-%dT%T+08:00') AS placed_at,
  COALESCE(FROM_UNIXTIME(NULLIF(o.confirm_take_time, 0), '%Y-%m-%dT%T+08:00'), '') AS completed_at,
  REPLACE(COALESCE((SELECT GROUP_CONCAT(g.goods_name ORDER BY g.id SEPARATOR '; ') FROM ls_order_goods g WHERE g.order_id = o.id), ''), '"', '') AS item,
  DATE_FORMAT(NOW(), '%Y-%m-%dT%T+08:00') AS changed_at
FROM ls_order o
WHERE o.create_time > UNIX_TIMESTAMP() - 180 * 86400;
