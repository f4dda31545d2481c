# Runs the seeds in eight pods. Fill in IMAGE and RUN_ID with envsubst.
apiVersion: batch/v1
kind: Job
metadata:
  name: splitbrain-${RUN_ID}
spec:
  completionMode: Indexed
  # The same number is in --shard.
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 1
  ttlSecondsAfterFinished: 86400
  podFailurePolicy:
    rules:
      # An eviction does not use up the retry.
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: 'True' }]
      # An invalid or missing scenario would fail again.
      - action: FailJob
        onExitCodes: { operator: In, values: [2, 4] }
  template:
    spec:
      restartPolicy: Never
      securityContext: { runAsNonRoot: true, fsGroup: 1000 }
      containers:
        - name: splitbrain
          image: ${IMAGE}
          args:
            - run
            # Delete this argument if the project file lists the scenarios, as sweep.sh does.
            - scenarios
            - --shard=auto/8
            - --defer-verdict
            - --run-id=${RUN_ID}
            - --reporter=json=/reports/${RUN_ID}-shard-{shard}.json
            - --output-dir=/reports/${RUN_ID}-failures
          resources:
            # The CPU limit sets the default of --jobs.
            limits: { cpu: '4', memory: 2Gi }
          volumeMounts:
            - { name: reports, mountPath: /reports }
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: splitbrain-reports }
