# For every alert, series with which it fires, and some that are near and don't wake anybody:
# promtool test rules deploy/testdata/alerts.yml
rule_files: [../prometheus-rules.yml]
evaluation_interval: 1m
tests:
  - name: AmendsDown
    interval: 1m
    input_series:
      - {series: 'up{job="amends", instance="a"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AmendsDown
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "a is down"}
  - name: AmendsDown is quiet
    interval: 1m
    input_series:
      - {series: 'up{job="amends", instance="a"}', values: '1x10'}
    alert_rule_test:
      - {eval_time: 2m, alertname: AmendsDown, exp_alerts: []}
  - name: AmendsNodeNotReady
    interval: 1m
    input_series:
      - {series: 'amends_ready{job="amends", instance="a"}', values: '0x10'}
      - {series: 'amends_ready{job="amends", instance="b"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: AmendsNodeNotReady
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: a}
            exp_annotations: {summary: "a is running, but not ready for requests"}
  - name: AmendsNodeNotReady is quiet during a short failover
    interval: 1m
    input_series:
      - {series: 'amends_ready{job="amends", instance="a"}', values: '1 0 0 1x10'}
    alert_rule_test:
      - {eval_time: 6m, alertname: AmendsNodeNotReady, exp_alerts: []}
  - name: AmendsNoNodeReady
    interval: 1m
    input_series:
      - {series: 'amends_ready{job="amends", instance="a"}', values: '0x10'}
      - {series: 'up{job="amends", instance="a"}', values: '1x10'}
      - {series: 'up{job="amends", instance="b"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AmendsNoNodeReady
        exp_alerts:
          - exp_labels: {severity: page, job: amends}
            exp_annotations: {summary: "no node is ready for requests"}
  - name: AmendsNoNodeReady when all nodes are down
    interval: 1m
    input_series:
      - {series: 'up{job="amends", instance="a"}', values: '0x10'}
      - {series: 'up{job="amends", instance="b"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AmendsNoNodeReady
        exp_alerts:
          - exp_labels: {severity: page, job: amends}
            exp_annotations: {summary: "no node is ready for requests"}
  - name: AmendsNoNodeReady is quiet while one node is ready
    interval: 1m
    input_series:
      - {series: 'amends_ready{job="amends", instance="a"}', values: '0x10'}
      - {series: 'amends_ready{job="amends", instance="b"}', values: '1x10'}
      - {series: 'up{job="amends", instance="a"}', values: '1x10'}
      - {series: 'up{job="amends", instance="b"}', values: '1x10'}
      - {series: 'up{job="amends", instance="c"}', values: '0x10'}
    alert_rule_test:
      - {eval_time: 2m, alertname: AmendsNoNodeReady, exp_alerts: []}
  - name: AmendsNoNodeReady is quiet beside a release without the metric
    interval: 1m
    input_series:
      - {series: 'up{job="amends", instance="a"}', values: '0x10'}
      - {series: 'up{job="amends", instance="b"}', values: '1x10'}
    alert_rule_test:
      - {eval_time: 2m, alertname: AmendsNoNodeReady, exp_alerts: []}
  - name: AmendsDatabaseDown
    interval: 1m
    input_series:
      - {series: 'amends_database_up{job="amends", instance="a"}', values: '0x10'}
      - {series: 'amends_database_up{job="amends", instance="b"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AmendsDatabaseDown
        exp_alerts:
          - exp_labels: {severity: page, job: amends}
            exp_annotations: {summary: "no node can reach the database"}
  - name: AmendsDatabaseDown is quiet when one node is cut off
    interval: 1m
    input_series:
      - {series: 'amends_database_up{job="amends", instance="a"}', values: '0x10'}
      - {series: 'amends_database_up{job="amends", instance="b"}', values: '1x10'}
    alert_rule_test:
      - {eval_time: 2m, alertname: AmendsDatabaseDown, exp_alerts: []}
  - name: AmendsWebhooksStopped
    interval: 1m
    input_series:
      - {series: 'amends_webhooks_sending{job="amends", instance="a"}', values: '0x10'}
      - {series: 'amends_webhooks_sending{job="amends", instance="b"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: AmendsWebhooksStopped
        exp_alerts:
          - exp_labels: {severity: page, job: amends}
            exp_annotations: {summary: "no node is delivering webhooks"}
  - name: AmendsWebhooksStopped is quiet when another node takes over
    interval: 1m
    input_series:
      - {series: 'amends_webhooks_sending{job="amends", instance="a"}', values: '1 1 0x10'}
      - {series: 'amends_webhooks_sending{job="amends", instance="b"}', values: '0 0 0 1x10'}
    alert_rule_test:
      - {eval_time: 8m, alertname: AmendsWebhooksStopped, exp_alerts: []}
  - name: AmendsWebhooksFail across a failover
    interval: 1m
    input_series:
      - {series: 'amends_webhook_endpoints{job="amends", instance="a", state="retrying"}', values: '2x30 stale'}
      - {series: 'amends_webhook_endpoints{job="amends", instance="b", state="retrying"}', values: '_x31 2x60'}
    alert_rule_test:
      - eval_time: 65m
        alertname: AmendsWebhooksFail
        exp_alerts:
          - exp_labels: {severity: warn, job: amends}
            exp_annotations: {summary: "webhook deliveries have been failing for an hour (endpoints: 2)"}
  - name: AmendsWebhooksFail is quiet
    interval: 1m
    input_series:
      - {series: 'amends_webhook_endpoints{job="amends", instance="a", state="retrying"}', values: '1x30 0x60'}
      - {series: 'amends_webhook_endpoints{job="amends", instance="a", state="gone"}', values: '3x90'}
    alert_rule_test:
      - {eval_time: 65m, alertname: AmendsWebhooksFail, exp_alerts: []}
  - name: AmendsLogFailed
    interval: 1m
    input_series:
      - {series: 'amends_log_failed{job="amends", instance="a"}', values: '0 1 1'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AmendsLogFailed
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "the event log of a has failed and rejects all writes"}
  - name: AmendsLogFailed is quiet
    interval: 1m
    input_series:
      - {series: 'amends_log_failed{job="amends", instance="a"}', values: '0x5'}
    alert_rule_test:
      - {eval_time: 1m, alertname: AmendsLogFailed, exp_alerts: []}
  - name: AmendsClockJumped
    interval: 1m
    input_series:
      - {series: 'amends_clock_jumped{job="amends", instance="a"}', values: '0 1 1'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AmendsClockJumped
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "a rejects commands because its system clock jumped"}
  - name: AmendsClockJumped is quiet
    interval: 1m
    input_series:
      - {series: 'amends_clock_jumped{job="amends", instance="a"}', values: '0x5'}
    alert_rule_test:
      - {eval_time: 1m, alertname: AmendsClockJumped, exp_alerts: []}
  - name: AmendsRecoveryMode
    interval: 1m
    input_series:
      - {series: 'amends_recovery_mode{job="amends", instance="a"}', values: '0 1 1'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AmendsRecoveryMode
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "a was restored and pays nothing until it is resumed"}
  - name: AmendsRecoveryMode is quiet
    interval: 1m
    input_series:
      - {series: 'amends_recovery_mode{job="amends", instance="a"}', values: '0x5'}
    alert_rule_test:
      - {eval_time: 1m, alertname: AmendsRecoveryMode, exp_alerts: []}
  - name: AmendsAppendsFail
    interval: 1m
    input_series:
      - {series: 'amends_append_failures_total{job="amends", instance="a"}', values: '0 0 1 1 1 1'}
    alert_rule_test:
      - eval_time: 5m
        alertname: AmendsAppendsFail
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "event log appends are failing on a"}
  - name: AmendsAppendsFail is quiet
    interval: 1m
    input_series:
      - {series: 'amends_append_failures_total{job="amends", instance="a"}', values: '7x9'}
    alert_rule_test:
      - {eval_time: 5m, alertname: AmendsAppendsFail, exp_alerts: []}
  - name: AmendsDiskFull
    interval: 1m
    input_series:
      - {series: 'amends_disk_free_bytes{job="amends", instance="a"}', values: '1024000000x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: AmendsDiskFull
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "a is low on disk space or will be within a day (976.6MiB)"}
  - name: AmendsDiskFull is quiet
    interval: 1m
    input_series:
      - {series: 'amends_disk_free_bytes{job="amends", instance="a"}', values: '50000000000x20'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsDiskFull, exp_alerts: []}
  - name: AmendsViewStopped
    interval: 1m
    input_series:
      - {series: 'amends_view_stopped{job="amends", instance="a", view="records"}', values: '0 1'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AmendsViewStopped
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a, view: records}
            exp_annotations: {summary: "view records on a stopped at an event that it cannot apply"}
  - name: AmendsViewStopped is quiet
    interval: 1m
    input_series:
      - {series: 'amends_view_stopped{job="amends", instance="a", view="records"}', values: '0 0'}
    alert_rule_test:
      - {eval_time: 1m, alertname: AmendsViewStopped, exp_alerts: []}
  - name: AmendsViewBehind
    interval: 1m
    input_series:
      - {series: 'amends_view_lag_seconds{job="amends", instance="a", view="records"}', values: '60x9'}
      - {series: 'amends_view_lag_events{job="amends", instance="a", view="records"}', values: '5x9'}
    alert_rule_test:
      - eval_time: 5m
        alertname: AmendsViewBehind
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: a, view: records}
            exp_annotations: {summary: "view records on a lags by 1m 0s"}
  - name: AmendsViewBehind is quiet
    interval: 1m
    input_series:
      - {series: 'amends_view_lag_seconds{job="amends", instance="a", view="records"}', values: '60x9'}
      - {series: 'amends_view_lag_events{job="amends", instance="a", view="records"}', values: '0x9'}
    alert_rule_test:
      - {eval_time: 5m, alertname: AmendsViewBehind, exp_alerts: []}
  - name: AmendsDispatcherBehind
    interval: 1m
    input_series:
      - {series: 'amends_dispatcher_lag_events{job="amends", instance="a", dispatcher="rails"}', values: '2000x9'}
    alert_rule_test:
      - eval_time: 5m
        alertname: AmendsDispatcherBehind
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: a, dispatcher: rails}
            exp_annotations: {summary: "dispatcher rails on a lags by 2000 events"}
  - name: AmendsDispatcherBehind is quiet
    interval: 1m
    input_series:
      - {series: 'amends_dispatcher_lag_events{job="amends", instance="a", dispatcher="rails"}', values: '20x9'}
    alert_rule_test:
      - {eval_time: 5m, alertname: AmendsDispatcherBehind, exp_alerts: []}
  - name: AmendsRailUnknown
    interval: 1m
    input_series:
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="unknown"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: AmendsRailUnknown
        exp_alerts:
          - exp_labels: {severity: page, instance: a, rail: sandbox}
            exp_annotations: {summary: "rail sandbox is not reporting payout outcomes"}
  - name: AmendsRailUnknown is quiet
    interval: 1m
    input_series:
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="unknown"}', values: '3x20'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="paid"}', values: '0+1x20'}
    alert_rule_test:
      - {eval_time: 12m, alertname: AmendsRailUnknown, exp_alerts: []}
  - name: AmendsRailTrouble
    interval: 1m
    input_series:
      - {series: 'amends_rail_trouble{job="amends", instance="a", rail="wechat"}', values: '0x4 1x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: AmendsRailTrouble
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a, rail: wechat}
            exp_annotations: {summary: "rail wechat on a cannot pay until an operator intervenes"}
  - name: AmendsRailTrouble is quiet
    interval: 1m
    input_series:
      - {series: 'amends_rail_trouble{job="amends", instance="a", rail="wechat"}', values: '0x4 1x3 0x20'}
    alert_rule_test:
      - {eval_time: 12m, alertname: AmendsRailTrouble, exp_alerts: []}
  - name: AmendsFundsShort once for all nodes
    interval: 1m
    input_series:
      - {series: 'amends_funds_shortfall{job="amends", instance="a", rail="http", currency="CNY"}', values: '12.5x5'}
      - {series: 'amends_funds_shortfall{job="amends", instance="b", rail="http", currency="CNY"}', values: '12.5x5'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AmendsFundsShort
        exp_alerts:
          - exp_labels: {severity: page, job: amends, rail: http, currency: CNY}
            exp_annotations: {summary: "the account of rail http is 12.5 CNY below its wallets"}
  - name: AmendsFundsShort is quiet
    interval: 1m
    input_series:
      - {series: 'amends_funds_shortfall{job="amends", instance="a", rail="http", currency="CNY"}', values: '0x5'}
    alert_rule_test:
      - {eval_time: 1m, alertname: AmendsFundsShort, exp_alerts: []}
  - name: AmendsFundsUnknown
    interval: 1m
    input_series:
      - {series: 'amends_funds_unknown{job="amends", instance="a", rail="http", currency="CNY"}', values: '1x400'}
    alert_rule_test:
      - eval_time: 370m
        alertname: AmendsFundsUnknown
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, rail: http, currency: CNY}
            exp_annotations: {summary: "the CNY balance of rail http is unknown"}
  - name: AmendsFundsUnknown is quiet
    interval: 1m
    input_series:
      - {series: 'amends_funds_unknown{job="amends", instance="a", rail="http", currency="CNY"}', values: '1x120 0x280'}
    alert_rule_test:
      - {eval_time: 370m, alertname: AmendsFundsUnknown, exp_alerts: []}
  - name: AmendsWitnessDisagrees
    interval: 1m
    input_series:
      - {series: 'amends_witness_disagrees{job="amends", instance="a", witness="w1"}', values: '0x4 1x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: AmendsWitnessDisagrees
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a, witness: w1}
            exp_annotations: {summary: "witness w1 has signed a conflicting history of a"}
  - name: AmendsWitnessDisagrees is quiet
    interval: 1m
    input_series:
      - {series: 'amends_witness_disagrees{job="amends", instance="a", witness="w1"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 12m, alertname: AmendsWitnessDisagrees, exp_alerts: []}
  - name: AmendsWitnessAway
    interval: 1m
    input_series:
      - {series: 'amends_witness_away{job="amends", instance="a", witness="w1"}', values: '1x100'}
    alert_rule_test:
      - eval_time: 70m
        alertname: AmendsWitnessAway
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: a, witness: w1}
            exp_annotations: {summary: "witness w1 has not countersigned a for an hour"}
  - name: AmendsWitnessAway is quiet
    interval: 1m
    input_series:
      - {series: 'amends_witness_away{job="amends", instance="a", witness="w1"}', values: '1x40 0x60'}
    alert_rule_test:
      - {eval_time: 70m, alertname: AmendsWitnessAway, exp_alerts: []}
  - name: AmendsRailFails
    interval: 1m
    input_series:
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="failed"}', values: '0+1x50'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="paid"}', values: '0+2x50'}
    alert_rule_test:
      - eval_time: 40m
        alertname: AmendsRailFails
        exp_alerts:
          - exp_labels: {severity: warn, instance: a, rail: sandbox}
            exp_annotations: {summary: "rail sandbox is declining more than 20% of payouts"}
  - name: AmendsRailFails is quiet
    interval: 1m
    input_series:
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="failed"}', values: '0+1x50'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="paid"}', values: '0+9x50'}
    alert_rule_test:
      - {eval_time: 40m, alertname: AmendsRailFails, exp_alerts: []}
  - name: AmendsPaidUnexpected
    interval: 1m
    input_series:
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="PAID_AFTER_FAILED"}', values: '0x5 1x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: AmendsPaidUnexpected
        exp_alerts:
          - exp_labels: {severity: page, instance: a, kind: PAID_AFTER_FAILED}
            exp_annotations: {summary: "a rail reported a payment that conflicts with the ledger on a (PAID_AFTER_FAILED)"}
  - name: AmendsPaidUnexpected for a payout and its replacement
    interval: 1m
    input_series:
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="PAID_TWICE"}', values: '0x5 1x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: AmendsPaidUnexpected
        exp_alerts:
          - exp_labels: {severity: page, instance: a, kind: PAID_TWICE}
            exp_annotations: {summary: "a rail reported a payment that conflicts with the ledger on a (PAID_TWICE)"}
      - {eval_time: 10m, alertname: AmendsBreaks, exp_alerts: []}
  - name: AmendsPaidUnexpected is quiet
    interval: 1m
    input_series:
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="PAID_AFTER_FAILED"}', values: '3x30'}
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="MISSING_THERE"}', values: '0x5 1x20'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsPaidUnexpected, exp_alerts: []}
  - name: AmendsPaymentUnknown
    interval: 1m
    input_series:
      - {series: 'amends_unknown_payments_total{job="amends", instance="a"}', values: '0x5 1x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: AmendsPaymentUnknown
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a}
            exp_annotations: {summary: "a rail reported a payment that matches no payout on a"}
  - name: AmendsPaymentUnknown is quiet
    interval: 1m
    input_series:
      - {series: 'amends_unknown_payments_total{job="amends", instance="a"}', values: '2x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsPaymentUnknown, exp_alerts: []}
  - name: AmendsBreaks
    interval: 1m
    input_series:
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="MISSING_THERE"}', values: '0x5 1x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: AmendsBreaks
        exp_alerts:
          - exp_labels: {severity: warn, instance: a, kind: MISSING_THERE}
            exp_annotations: {summary: "reconciliation opened a break on a (MISSING_THERE)"}
  - name: AmendsBreaks is quiet
    interval: 1m
    input_series:
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="DUPLICATE_LINE"}', values: '0x5 1x20'}
      - {series: 'amends_breaks_total{job="amends", instance="a", kind="MISSING_THERE"}', values: '4x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsBreaks, exp_alerts: []}
  - name: AmendsPayoutsStuck
    interval: 1m
    input_series:
      - {series: 'amends_open_payouts{job="amends", instance="a", state="at_rail"}', values: '2x50'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="paid"}', values: '0 1 1x50'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="query", result="pending"}', values: '0+1x50'}
    alert_rule_test:
      - eval_time: 35m
        alertname: AmendsPayoutsStuck
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: a, state: at_rail}
            exp_annotations: {summary: "payouts are pending at the rail and none has been paid for 30 minutes"}
  - name: AmendsPayoutsStuck is quiet
    interval: 1m
    input_series:
      - {series: 'amends_open_payouts{job="amends", instance="a", state="at_rail"}', values: '2x50'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="pay", result="paid"}', values: '0x20 1x30'}
      - {series: 'amends_rail_results_total{job="amends", instance="a", rail="sandbox", call="query", result="pending"}', values: '0+1x50'}
    alert_rule_test:
      - {eval_time: 35m, alertname: AmendsPayoutsStuck, exp_alerts: []}
  - name: AmendsPayoutsStuck leaves out payouts that wait for their customers
    interval: 1m
    input_series:
      - {series: 'amends_open_payouts{job="amends", instance="a", state="at_rail"}', values: '2x50'}
      - {series: 'amends_payouts_awaiting_customer{job="amends", instance="a"}', values: '2x50'}
      - {series: 'amends_open_payouts{job="amends", instance="b", state="at_rail"}', values: '2x50'}
      - {series: 'amends_payouts_awaiting_customer{job="amends", instance="b"}', values: '1x50'}
    alert_rule_test:
      - eval_time: 35m
        alertname: AmendsPayoutsStuck
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: b, state: at_rail}
            exp_annotations: {summary: "payouts are pending at the rail and none has been paid for 30 minutes"}
  - name: AmendsCustomersUnpaid fires once for a cluster
    interval: 1m
    input_series:
      - {series: 'amends_unpaid_payouts{job="amends", instance="a"}', values: '4x30'}
      - {series: 'amends_unpaid_payouts{job="amends", instance="b"}', values: '4x30'}
      - {series: 'amends_unpaid_oldest_seconds{job="amends", instance="a"}', values: '259200+60x30'}
      - {series: 'amends_unpaid_oldest_seconds{job="amends", instance="b"}', values: '259200+60x30'}
    alert_rule_test:
      - eval_time: 20m
        alertname: AmendsCustomersUnpaid
        exp_alerts:
          - exp_labels: {severity: warn, job: amends}
            exp_annotations: {summary: "a customer has been unpaid for more than three days (unpaid payouts: 4)"}
  - name: AmendsCustomersUnpaid is quiet over a weekend
    interval: 1m
    input_series:
      - {series: 'amends_unpaid_payouts{job="amends", instance="a"}', values: '4x30'}
      - {series: 'amends_unpaid_oldest_seconds{job="amends", instance="a"}', values: '230000+60x30'}
    alert_rule_test:
      - {eval_time: 20m, alertname: AmendsCustomersUnpaid, exp_alerts: []}
  - name: AmendsSMSFails
    interval: 1m
    input_series:
      - {series: 'amends_sms_sends_total{job="amends", instance="a", provider="inbox", outcome="failed"}', values: '0+1x40'}
      - {series: 'amends_sms_sends_total{job="amends", instance="a", provider="inbox", outcome="taken"}', values: '0+5x40'}
    alert_rule_test:
      - eval_time: 25m
        alertname: AmendsSMSFails
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations: {summary: "more than 10% of SMS sends are failing"}
  - name: AmendsSMSFails is quiet
    interval: 1m
    input_series:
      - {series: 'amends_sms_sends_total{job="amends", instance="a", provider="inbox", outcome="failed"}', values: '0+1x40'}
      - {series: 'amends_sms_sends_total{job="amends", instance="a", provider="inbox", outcome="taken"}', values: '0+50x40'}
    alert_rule_test:
      - {eval_time: 25m, alertname: AmendsSMSFails, exp_alerts: []}
  - name: AmendsSlow
    interval: 1m
    input_series:
      - {series: 'amends_http_request_seconds_bucket{job="amends", instance="a", operation="request-payout", status="201", le="1"}', values: '0+50x40'}
      - {series: 'amends_http_request_seconds_bucket{job="amends", instance="a", operation="request-payout", status="201", le="2"}', values: '0+100x40'}
      - {series: 'amends_http_request_seconds_bucket{job="amends", instance="a", operation="request-payout", status="201", le="+Inf"}', values: '0+100x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: AmendsSlow
        exp_alerts:
          - exp_labels: {severity: warn, instance: a}
            exp_annotations: {summary: "p99 request latency is 1.98s"}
  - name: AmendsSlow is quiet
    interval: 1m
    input_series:
      - {series: 'amends_http_request_seconds_bucket{job="amends", instance="a", operation="request-payout", status="201", le="1"}', values: '0+100x40'}
      - {series: 'amends_http_request_seconds_bucket{job="amends", instance="a", operation="request-payout", status="201", le="2"}', values: '0+100x40'}
      - {series: 'amends_http_request_seconds_bucket{job="amends", instance="a", operation="request-payout", status="201", le="+Inf"}', values: '0+100x40'}
    alert_rule_test:
      - {eval_time: 20m, alertname: AmendsSlow, exp_alerts: []}
  - name: AmendsFaults
    interval: 1m
    input_series:
      - {series: 'amends_http_request_seconds_count{job="amends", instance="a", operation="request-payout", status="507"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: AmendsFaults
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations: {summary: "a is returning server errors (HTTP 500 or 507)"}
  - name: AmendsFaults is quiet
    interval: 1m
    input_series:
      - {series: 'amends_http_request_seconds_count{job="amends", instance="a", operation="request-payout", status="201"}', values: '0+1x20'}
      - {series: 'amends_http_request_seconds_count{job="amends", instance="a", operation="request-payout", status="503"}', values: '0+1x20'}
    alert_rule_test:
      - {eval_time: 12m, alertname: AmendsFaults, exp_alerts: []}
  - name: AmendsSheds
    interval: 1m
    input_series:
      - {series: 'amends_http_shed_total{job="amends", instance="a"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: AmendsSheds
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, instance: a}
            exp_annotations: {summary: "a is overloaded and shedding requests"}
  - name: AmendsSheds is quiet
    interval: 1m
    input_series:
      - {series: 'amends_http_shed_total{job="amends", instance="a"}', values: '9x20'}
    alert_rule_test:
      - {eval_time: 12m, alertname: AmendsSheds, exp_alerts: []}
  - name: AmendsBackupBehind
    interval: 1m
    input_series:
      - {series: 'amends_backup_lag_seconds{job="amends", instance="a"}', values: '0+60x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: AmendsBackupBehind
        exp_alerts:
          - exp_labels: {severity: page, job: amends}
            exp_annotations: {summary: "the continuous backup lags by 10m 0s"}
  - name: AmendsBackupBehind is quiet after a short outage
    interval: 1m
    input_series:
      - {series: 'amends_backup_lag_seconds{job="amends", instance="a"}', values: '2 62 122 182 2x20'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsBackupBehind, exp_alerts: []}
  - name: AmendsBackupStopped
    interval: 1m
    input_series:
      - {series: 'amends_backup_lag_seconds{job="amends", instance="a"}', values: '2x5 stale'}
    alert_rule_test:
      - eval_time: 20m
        alertname: AmendsBackupStopped
        exp_alerts:
          - exp_labels: {severity: page, job: amends}
            exp_annotations: {summary: "no node is running the continuous backup"}
  - name: AmendsBackupStopped is quiet when another node takes over
    interval: 1m
    input_series:
      - {series: 'amends_backup_lag_seconds{job="amends", instance="a"}', values: '2x5 stale'}
      - {series: 'amends_backup_lag_seconds{job="amends", instance="b"}', values: '_x8 2x20'}
    alert_rule_test:
      - {eval_time: 20m, alertname: AmendsBackupStopped, exp_alerts: []}
  - name: AmendsNoBackup
    interval: 1m
    input_series:
      - {series: 'amends_log_position{job="amends", instance="a"}', values: '5x90'}
    alert_rule_test:
      - eval_time: 70m
        alertname: AmendsNoBackup
        exp_alerts:
          - exp_labels: {severity: warn, job: amends}
            exp_annotations: {summary: "no node has made a backup for two days"}
  - name: AmendsNoBackup when the newest is old
    interval: 1m
    input_series:
      - {series: 'amends_backup_age_seconds{job="amends", instance="a"}', values: '200000+60x90'}
      - {series: 'amends_backup_age_seconds{job="amends", instance="b"}', values: '900000+60x90'}
    alert_rule_test:
      - eval_time: 70m
        alertname: AmendsNoBackup
        exp_alerts:
          - exp_labels: {severity: warn, job: amends}
            exp_annotations: {summary: "no node has made a backup for two days"}
  - name: AmendsNoBackup is quiet when one node makes the backups
    interval: 1m
    input_series:
      - {series: 'amends_log_position{job="amends", instance="a"}', values: '5x90'}
      - {series: 'amends_log_position{job="amends", instance="b"}', values: '5x90'}
      - {series: 'amends_backup_age_seconds{job="amends", instance="a"}', values: '100+60x90'}
      - {series: 'amends_backup_age_seconds{job="amends", instance="c"}', values: '900000+60x90'}
    alert_rule_test:
      - {eval_time: 70m, alertname: AmendsNoBackup, exp_alerts: []}
  - name: AmendsNoBackup is quiet
    interval: 1m
    input_series:
      - {series: 'amends_log_position{job="amends", instance="a"}', values: '5x90'}
      - {series: 'amends_backup_age_seconds{job="amends", instance="a"}', values: '100+60x90'}
    alert_rule_test:
      - {eval_time: 70m, alertname: AmendsNoBackup, exp_alerts: []}
  - name: AmendsPayoutsStopped
    interval: 1m
    input_series:
      - {series: 'amends_condition{job="amends", instance="a", condition="disk_full", severity="failure", stops="payouts"}', values: '0 0 0 1 1'}
      - {series: 'amends_condition{job="amends", instance="a", condition="log_unavailable", severity="failure", stops="payouts"}', values: '0 0 1 0 0'}
      - {series: 'amends_condition{job="amends", instance="a", condition="clock", severity="failure", stops="payouts"}', values: '1x4'}
      - {series: 'amends_condition{job="amends", instance="a", condition="disk_low", severity="failure", stops=""}', values: '1x4'}
    alert_rule_test:
      - {eval_time: 2m, alertname: AmendsPayoutsStopped, exp_alerts: []}
      - eval_time: 4m
        alertname: AmendsPayoutsStopped
        exp_alerts:
          - exp_labels: {severity: page, job: amends, instance: a, condition: disk_full}
            exp_annotations: {summary: "payouts are stopped on a: disk_full"}
  - name: AmendsNeedsAttention
    interval: 1m
    input_series:
      - {series: 'amends_condition{job="amends", instance="a", condition="payouts_waiting", severity="warning", stops=""}', values: '1x20'}
      - {series: 'amends_condition{job="amends", instance="b", condition="payouts_waiting", severity="warning", stops=""}', values: '1x20'}
      - {series: 'amends_condition{job="amends", instance="a", condition="disk_full", severity="failure", stops="payouts"}', values: '1x20'}
      - {series: 'amends_condition{job="amends", instance="a", condition="disk_low", severity="failure", stops=""}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsNeedsAttention, exp_alerts: []}
      - eval_time: 20m
        alertname: AmendsNeedsAttention
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, condition: payouts_waiting}
            exp_annotations: {summary: "condition payouts_waiting needs attention: run amends doctor"}
  - name: AmendsConsumerBehind
    interval: 1m
    input_series:
      - {series: 'amends_consumer_retention_used_ratio{job="amends", instance="a", consumer="tickets"}', values: '0.6x20'}
      - {series: 'amends_consumer_retention_used_ratio{job="amends", instance="b", consumer="tickets"}', values: '0.6x20'}
      - {series: 'amends_consumer_retention_used_ratio{job="amends", instance="a", consumer="nightly"}', values: '0.15x20'}
      - {series: 'amends_consumer_retention_used_ratio{job="amends", instance="a", consumer="new"}', values: '1x10 0x10'}
    alert_rule_test:
      - {eval_time: 10m, alertname: AmendsConsumerBehind, exp_alerts: []}
      - eval_time: 20m
        alertname: AmendsConsumerBehind
        exp_alerts:
          - exp_labels: {severity: warn, job: amends, consumer: tickets}
            exp_annotations: {summary: "NATS consumer tickets is behind by 60% of what the stream keeps"}
