# Prometheus alert rules for the metrics of "skep status -prometheus".
groups:
  - name: skep
    rules:
      - alert: SkepSwarmDown
        expr: skep_swarm_up == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No manager of {{ $labels.topology }} responds, or the swarm has lost quorum."
          description: "Run skep doctor."

      - alert: SkepQuorumAtRisk
        expr: skep_swarm_quorum_margin == 0 and skep_swarm_managers > 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.topology }} loses quorum if one more manager fails."
          description: "Run skep status."

      - alert: SkepNodeDown
        expr: skep_node_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.role }} {{ $labels.node }} is down."
          description: "Run skep doctor."

      # SkepNodeDown covers the hosts that the swarm reports as nodes.
      - alert: SkepEngineDown
        expr: >-
          skep_engine_up == 0
          unless on (topology, workspace, host) label_replace(skep_node_ready, "host", "$1", "node", "(.*)")
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The engine of {{ $labels.host }} does not respond."
          description: "Run skep doctor."

      - alert: SkepReplicasMissing
        expr: skep_service_tasks_running{mode!~".*-job"} < skep_service_tasks_desired
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Service {{ $labels.service }} is missing tasks."
          description: "Run skep ps {{ $labels.service }}."

      - alert: SkepScheduledJobFailed
        expr: skep_job_last_run_success == 0 or skep_job_missed == 1
        labels:
          severity: warning
        annotations:
          summary: "Job {{ $labels.service }} failed or missed its last run."
          description: "Run skep status."

      - alert: SkepVolumeUnavailable
        expr: skep_volume_active == 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "No task can use volume {{ $labels.volume }}."
          description: "Run skep status."

      - alert: SkepBackupFailed
        expr: skep_backup_failed == 1 or skep_backup_late == 1
        labels:
          severity: warning
        annotations:
          summary: "The backup of volume {{ $labels.volume }} failed or is late."
          description: "Run skep status."

      - alert: SkepDrillFailed
        expr: skep_drill_failed == 1 or skep_drill_late == 1
        labels:
          severity: warning
        annotations:
          summary: "The drill of volume {{ $labels.volume }} failed or is late."
          description: "Run skep status."

      - alert: SkepDrift
        expr: skep_resources_drifted > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.topology }} was changed outside of skep."
          description: "Run skep plan."

      - alert: SkepCertificateExpiring
        expr: skep_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.name }} expires in less than 14 days."
          description: "Run skep status."

      - alert: SkepTopologyExpired
        expr: skep_topology_expiry_timestamp_seconds < time()
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.topology }} has expired, but still exists."
          description: "Run skep destroy -expired."

      - alert: SkepMetricsStale
        expr: time() - skep_status_timestamp_seconds > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The metrics of {{ $labels.topology }} are out of date."
          description: "Check the job that runs skep status -prometheus."
