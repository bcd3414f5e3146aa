# Run with: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'skep_swarm_up{topology="shop"}', values: 1x9 0x120 }
      - { series: 'skep_swarm_up{topology="fine"}', values: 1x130 }
    alert_rule_test:
      - { alertname: SkepSwarmDown, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepSwarmDown
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: critical, topology: shop }
            exp_annotations:
              summary: No manager of shop responds, or the swarm has lost quorum.
              description: Run skep doctor.

  - interval: 1m
    input_series:
      - { series: 'skep_swarm_quorum_margin{topology="shop"}', values: 1x9 0x120 }
      - { series: 'skep_swarm_managers{topology="shop"}', values: 3x130 }
      - { series: 'skep_swarm_quorum_margin{topology="single"}', values: 0x130 }
      - { series: 'skep_swarm_managers{topology="single"}', values: 1x130 }
    alert_rule_test:
      - { alertname: SkepQuorumAtRisk, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepQuorumAtRisk
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: critical, topology: shop }
            exp_annotations:
              summary: shop loses quorum if one more manager fails.
              description: Run skep status.

  - interval: 1m
    input_series:
      - { series: 'skep_node_ready{node="alpha",role="worker"}', values: 1x9 0x120 }
    alert_rule_test:
      - { alertname: SkepNodeDown, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepNodeDown
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, node: alpha, role: worker }
            exp_annotations:
              summary: The worker alpha is down.
              description: Run skep doctor.

  - interval: 1m
    input_series:
      - { series: 'skep_engine_up{host="solo"}', values: 1x9 0x120 }
      - { series: 'skep_engine_up{host="alpha"}', values: 0x130 }
      - { series: 'skep_node_ready{node="alpha"}', values: 0x130 }
    alert_rule_test:
      - { alertname: SkepEngineDown, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepEngineDown
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, host: solo }
            exp_annotations:
              summary: The engine of solo does not respond.
              description: Run skep doctor.

  - interval: 1m
    input_series:
      - { series: 'skep_service_tasks_running{service="web",mode="replicated"}', values: 3x9 2x120 }
      - { series: 'skep_service_tasks_desired{service="web",mode="replicated"}', values: 3x130 }
      - { series: 'skep_service_tasks_running{service="import",mode="replicated-job"}', values: 0x130 }
      - { series: 'skep_service_tasks_desired{service="import",mode="replicated-job"}', values: 1x130 }
    alert_rule_test:
      - { alertname: SkepReplicasMissing, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepReplicasMissing
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, service: web, mode: replicated }
            exp_annotations:
              summary: Service web is missing tasks.
              description: Run skep ps web.

  - interval: 1m
    input_series:
      - { series: 'skep_resources_drifted{topology="shop"}', values: 0x9 2x120 }
    alert_rule_test:
      - { alertname: SkepDrift, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepDrift
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, topology: shop }
            exp_annotations:
              summary: shop was changed outside of skep.
              description: Run skep plan.

  - interval: 1m
    input_series:
      - { series: 'skep_certificate_expiry_timestamp_seconds{name="engine.alpha"}', values: 1210200x130 }
      - { series: 'skep_certificate_expiry_timestamp_seconds{name="engine.bravo"}', values: 7776000x130 }
    alert_rule_test:
      - { alertname: SkepCertificateExpiring, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepCertificateExpiring
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, name: engine.alpha }
            exp_annotations:
              summary: The certificate of engine.alpha expires in less than 14 days.
              description: Run skep status.

  - interval: 1m
    input_series:
      - { series: 'skep_topology_expiry_timestamp_seconds{topology="shop"}', values: 600x130 }
    alert_rule_test:
      - { alertname: SkepTopologyExpired, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepTopologyExpired
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, topology: shop }
            exp_annotations:
              summary: shop has expired, but still exists.
              description: Run skep destroy -expired.

  - interval: 1m
    input_series:
      - { series: 'skep_status_timestamp_seconds{topology="shop"}', values: 0x130 }
      - { series: 'skep_status_timestamp_seconds{topology="fine"}', values: 0+60x130 }
    alert_rule_test:
      - { alertname: SkepMetricsStale, eval_time: 11m, exp_alerts: [] }
      - alertname: SkepMetricsStale
        eval_time: 2h
        exp_alerts:
          - exp_labels: { severity: warning, topology: shop }
            exp_annotations:
              summary: The metrics of shop are out of date.
              description: Check the job that runs skep status -prometheus.

  - interval: 1m
    input_series:
      - { series: 'skep_job_last_run_success{service="report"}', values: 1x9 0x9 1x20 }
      - { series: 'skep_job_missed{service="report"}', values: 0x29 1x10 }
    alert_rule_test:
      - { alertname: SkepScheduledJobFailed, eval_time: 25m, exp_alerts: [] }
      - alertname: SkepScheduledJobFailed
        eval_time: 15m
        exp_alerts: &report
          - exp_labels: { severity: warning, service: report }
            exp_annotations:
              summary: Job report failed or missed its last run.
              description: Run skep status.
      - { alertname: SkepScheduledJobFailed, eval_time: 35m, exp_alerts: *report }

  - interval: 1m
    input_series:
      - { series: 'skep_backup_failed{volume="db"}', values: 0x9 1x9 0x20 }
      - { series: 'skep_backup_late{volume="db"}', values: 0x29 1x10 }
      - { series: 'skep_drill_failed{volume="db"}', values: 0x9 1x9 0x20 }
      - { series: 'skep_drill_late{volume="db"}', values: 0x29 1x10 }
      - { series: 'skep_volume_active{volume="db"}', values: 1x19 0x20 }
    alert_rule_test:
      - { alertname: SkepBackupFailed, eval_time: 25m, exp_alerts: [] }
      - alertname: SkepBackupFailed
        eval_time: 15m
        exp_alerts: &backup
          - exp_labels: { severity: warning, volume: db }
            exp_annotations:
              summary: The backup of volume db failed or is late.
              description: Run skep status.
      - { alertname: SkepBackupFailed, eval_time: 35m, exp_alerts: *backup }
      - { alertname: SkepDrillFailed, eval_time: 25m, exp_alerts: [] }
      - alertname: SkepDrillFailed
        eval_time: 15m
        exp_alerts: &drill
          - exp_labels: { severity: warning, volume: db }
            exp_annotations:
              summary: The drill of volume db failed or is late.
              description: Run skep status.
      - { alertname: SkepDrillFailed, eval_time: 35m, exp_alerts: *drill }
      - { alertname: SkepVolumeUnavailable, eval_time: 25m, exp_alerts: [] }
      - alertname: SkepVolumeUnavailable
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: critical, volume: db }
            exp_annotations:
              summary: No task can use volume db.
              description: Run skep status.
