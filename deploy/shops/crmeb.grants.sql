-- The columns that crmeb.sql reads, in CRMEB 5. Names, phone numbers and addresses are not among them.
GRANT SELECT (id, pid, order_id, uid, paid, status, pay_price, refund_status, refund_price, is_del, is_system_del, add_time) ON eb_store_order TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (store_order_id, refund_type, is_cancel, is_del) ON eb_store_order_refund TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (id, oid, cart_info) ON eb_store_order_cart_info TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (uid, openid, user_type, is_del) ON eb_wechat_user TO 'amends_orders'@'127.0.0.1';
