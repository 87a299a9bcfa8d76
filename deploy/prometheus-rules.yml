# Prometheus alerts for amends serve. See docs/operating/monitor.md for how to respond to each.
# Rules that aggregate without (instance) judge a cluster as a whole. If one Prometheus scrapes several
# ledgers, give the targets of each a label of their own, such as ledger.
groups:
  - name: amends
    rules:
      - alert: AmendsDown
        expr: up{job="amends"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is down"
      # The three conditions that this leaves out have alerts of their own below.
      - alert: AmendsPayoutsStopped
        expr: max without (severity, stops) (amends_condition{stops="payouts", condition!~"clock|recovery|database_unavailable"}) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "payouts are stopped on {{ $labels.instance }}: {{ $labels.condition }}"
      - alert: AmendsNeedsAttention
        expr: max without (instance, severity, stops) (amends_condition{stops!="payouts"}) == 1
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "condition {{ $labels.condition }} needs attention: run amends doctor"
      - alert: AmendsNodeNotReady
        expr: amends_ready == 0
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.instance }} is running, but not ready for requests"
      - alert: AmendsNoNodeReady
        expr: max without (instance) (amends_ready or 0 * (up{job="amends"} == 0)) == 0 unless on (job) (up{job="amends"} == 1 unless amends_ready)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "no node is ready for requests"
      - alert: AmendsDatabaseDown
        expr: max without (instance) (amends_database_up) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "no node can reach the database"
      - alert: AmendsWebhooksStopped
        expr: max without (instance) (amends_webhooks_sending) == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "no node is delivering webhooks"
      - alert: AmendsWebhooksFail
        expr: max without (instance, state) (amends_webhook_endpoints{state="retrying"}) > 0
        for: 1h
        labels: {severity: warn}
        annotations:
          summary: "webhook deliveries have been failing for an hour (endpoints: {{ $value }})"
      - alert: AmendsLogFailed
        expr: amends_log_failed == 1
        labels: {severity: page}
        annotations:
          summary: "the event log of {{ $labels.instance }} has failed and rejects all writes"
      - alert: AmendsClockJumped
        expr: amends_clock_jumped > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} rejects commands because its system clock jumped"
      - alert: AmendsRecoveryMode
        expr: amends_recovery_mode > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} was restored and pays nothing until it is resumed"
      - alert: AmendsAppendsFail
        expr: increase(amends_append_failures_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: "event log appends are failing on {{ $labels.instance }}"
      - alert: AmendsDiskFull
        expr: amends_disk_free_bytes < 2e9 or predict_linear(amends_disk_free_bytes[6h], 86400) < 1e9
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is low on disk space or will be within a day ({{ $value | humanize1024 }}B)"
      - alert: AmendsViewStopped
        expr: amends_view_stopped == 1
        labels: {severity: page}
        annotations:
          summary: "view {{ $labels.view }} on {{ $labels.instance }} stopped at an event that it cannot apply"
      - alert: AmendsViewBehind
        expr: amends_view_lag_seconds > 30 and amends_view_lag_events > 0
        for: 2m
        labels: {severity: warn}
        annotations:
          summary: "view {{ $labels.view }} on {{ $labels.instance }} lags by {{ $value | humanizeDuration }}"
      - alert: AmendsDispatcherBehind
        expr: amends_dispatcher_lag_events > 1000
        for: 2m
        labels: {severity: warn}
        annotations:
          summary: "dispatcher {{ $labels.dispatcher }} on {{ $labels.instance }} lags by {{ $value }} events"
      - alert: AmendsConsumerBehind
        expr: max without (instance) (amends_consumer_retention_used_ratio) > 0.5
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "NATS consumer {{ $labels.consumer }} is behind by {{ $value | humanizePercentage }} of what the stream keeps"
      - alert: AmendsRailUnknown
        expr: sum by (instance, rail) (rate(amends_rail_results_total{result="unknown"}[5m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "rail {{ $labels.rail }} is not reporting payout outcomes"
      - alert: AmendsRailTrouble
        expr: amends_rail_trouble > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "rail {{ $labels.rail }} on {{ $labels.instance }} cannot pay until an operator intervenes"
      - alert: AmendsFundsShort
        expr: max without (instance) (amends_funds_shortfall) > 0
        labels: {severity: page}
        annotations:
          summary: "the account of rail {{ $labels.rail }} is {{ $value }} {{ $labels.currency }} below its wallets"
      - alert: AmendsFundsUnknown
        expr: min without (instance) (amends_funds_unknown) == 1
        for: 6h
        labels: {severity: warn}
        annotations:
          summary: "the {{ $labels.currency }} balance of rail {{ $labels.rail }} is unknown"
      - alert: AmendsWitnessDisagrees
        expr: amends_witness_disagrees > 0
        labels: {severity: page}
        annotations:
          summary: "witness {{ $labels.witness }} has signed a conflicting history of {{ $labels.instance }}"
      - alert: AmendsWitnessAway
        expr: amends_witness_away > 0
        for: 1h
        labels: {severity: warn}
        annotations:
          summary: "witness {{ $labels.witness }} has not countersigned {{ $labels.instance }} for an hour"
      - alert: AmendsRailFails
        expr: sum by (instance, rail) (rate(amends_rail_results_total{result="failed"}[15m])) > 0.2 * sum by (instance, rail) (rate(amends_rail_results_total{call="pay"}[15m]))
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "rail {{ $labels.rail }} is declining more than 20% of payouts"
      - alert: AmendsPaidUnexpected
        expr: sum by (instance, kind) (increase(amends_breaks_total{kind=~"PAID_AFTER_FAILED|DUPLICATE_LINE|STATE_DIFFERS|RECORD_DIFFERS|PAID_TWICE|PAID_AFTER_CLOSED"}[15m])) > 0
        labels: {severity: page}
        annotations:
          summary: "a rail reported a payment that conflicts with the ledger on {{ $labels.instance }} ({{ $labels.kind }})"
      - alert: AmendsPaymentUnknown
        expr: increase(amends_unknown_payments_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "a rail reported a payment that matches no payout on {{ $labels.instance }}"
      - alert: AmendsBreaks
        expr: sum by (instance, kind) (increase(amends_breaks_total{kind!~"PAID_AFTER_FAILED|DUPLICATE_LINE|STATE_DIFFERS|RECORD_DIFFERS|PAID_TWICE|PAID_AFTER_CLOSED"}[1h])) > 0
        labels: {severity: warn}
        annotations:
          summary: "reconciliation opened a break on {{ $labels.instance }} ({{ $labels.kind }})"
      - alert: AmendsPayoutsStuck
        expr: amends_open_payouts{state="at_rail"} > 0 unless amends_open_payouts{state="at_rail"} <= on (job, instance) group_left amends_payouts_awaiting_customer unless on (job, instance) sum by (job, instance) (increase(amends_rail_results_total{result="paid"}[5m])) > 0
        for: 25m
        labels: {severity: warn}
        annotations:
          summary: "payouts are pending at the rail and none has been paid for 30 minutes"
      - alert: AmendsCustomersUnpaid
        expr: max without (instance) (amends_unpaid_payouts) > 0 and max without (instance) (amends_unpaid_oldest_seconds) > 3 * 86400
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "a customer has been unpaid for more than three days (unpaid payouts: {{ $value }})"
      - alert: AmendsSMSFails
        expr: sum by (instance) (rate(amends_sms_sends_total{outcome!="taken"}[10m])) > 0.1 * sum by (instance) (rate(amends_sms_sends_total[10m]))
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "more than 10% of SMS sends are failing"
      - alert: AmendsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(amends_http_request_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: warn}
        annotations:
          summary: "p99 request latency is {{ $value | humanizeDuration }}"
      - alert: AmendsFaults
        expr: sum by (instance) (rate(amends_http_request_seconds_count{status=~"500|507"}[5m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is returning server errors (HTTP 500 or 507)"
      - alert: AmendsSheds
        expr: rate(amends_http_shed_total[5m]) > 0
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.instance }} is overloaded and shedding requests"
      - alert: AmendsBackupBehind
        expr: min without (instance) (amends_backup_lag_seconds) > 60
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "the continuous backup lags by {{ $value | humanizeDuration }}"
      - alert: AmendsBackupStopped
        expr: count without (instance) (last_over_time(amends_backup_lag_seconds[1d])) unless count without (instance) (amends_backup_lag_seconds)
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "no node is running the continuous backup"
      - alert: AmendsNoBackup
        expr: min without (instance) (amends_backup_age_seconds) > 172800 or (max without (instance) (amends_log_position) > 0 unless min without (instance) (amends_backup_age_seconds))
        for: 1h
        labels: {severity: warn}
        annotations:
          summary: "no node has made a backup for two days"
