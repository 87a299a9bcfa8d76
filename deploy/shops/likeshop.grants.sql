-- The columns that likeshop.sql reads. Names, phone numbers and addresses are not among them.
GRANT SELECT (id, order_sn, user_id, order_status, pay_status, order_amount, refund_status, refund_amount, confirm_take_time, create_time) ON ls_order TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (id, order_id, goods_name, refund_status) ON ls_order_goods TO 'amends_orders'@'127.0.0.1';
GRANT SELECT (user_id, openid, client) ON ls_user_auth TO 'amends_orders'@'127.0.0.1';
