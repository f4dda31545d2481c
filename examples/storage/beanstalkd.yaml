# beanstalkd deletes its oldest log before it has copied that log's last job.
extends: ./store.yaml
scenario: beanstalkd
protocol: { run: python3 -B load.py on_beanstalkd }
run: { for: 1s }
variants:
  at-once: { faults: [{ when: { remove: binlog.1 }, kill: n1, for: 20ms }] }
  later: { faults: [{ when: { remove: binlog.1, delay: 500ms }, kill: n1, for: 20ms }] }
