-- The columns that shopxo.sql reads. Names, phone numbers and addresses are not among them.
GRANT SELECT (id, order_no, user_id, system_type, status, pay_status, total_price, pay_price, refund_price, collect_time, add_time) ON sxo_order TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (id, order_id, title) ON sxo_order_detail TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (user_id, system_type, weixin_web_openid) ON sxo_user_platform TO 'amends_orders'@'127.0.0.1';
