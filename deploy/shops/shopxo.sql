-- The orders of the last 180 days in ShopXO, for amends orders import. See docs/operating/shop-database.md.
-- Written from the source of ShopXO 6.9.0; not run on a live shop.
-- sxo_ is the default table prefix. Amounts are yuan, and times are Unix seconds, with 0 for none.
SET NAMES utf8mb4, time_zone = '+08:00', group_concat_max_len = 65535;
SELECT o.order_no,
  CASE WHEN o.pay_status = 2 THEN 'refunded'
       WHEN o.status IN (5, 6) THEN 'cancelled'
       WHEN o.pay_status = 0 THEN 'before_payment'
       WHEN o.status = 2 THEN 'paid'
       WHEN o.status = 3 THEN 'shipped'
       WHEN o.status = 4 THEN 'completed'
       ELSE CONCAT('status ', o.status) END AS state,
  CONCAT('user-', o.user_id) AS customer,
  -- The service account's openid. weixin_openid is the mini program's, and sxo_pay_log.buyer_user can be the seller.
  COALESCE((SELECT CONCAT('wechat:', MIN(p.weixin_web_openid)) FROM sxo_user_platform p
            WHERE p.user_id = o.user_id AND p.system_type = o.system_type AND p.weixin_web_openid <> ''
            HAVING COUNT(DISTINCT p.weixin_web_openid) = 1), '') AS payee,
  IF(o.pay_status = 0, o.total_price, o.pay_price) AS total,
  o.refund_price AS refunded,
  'CNY' AS currency,
  FROM_UNIXTIME(o.add_time, '%Y-%m-%dT%T+08:00') AS placed_at,
  COALESCE(FROM_UNIXTIME(NULLIF(o.collect_time, 0), '%Y-%m-%dT%T+08:00'), '') AS completed_at,
  REPLACE(COALESCE((SELECT GROUP_CONCAT(d.title ORDER BY d.id SEPARATOR '; ') FROM sxo_order_detail d WHERE d.order_id = o.id), ''), '"', '') AS item,
  DATE_FORMAT(NOW(), '%Y-%m-%dT%T+08:00') AS changed_at
FROM sxo_order o
WHERE o.add_time > UNIX_TIMESTAMP() - 180 * 86400;
