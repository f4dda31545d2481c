protocol: { use: ./protocol.mjs }
run: { for: 2s, settle: 5s }
expect:
  eventually:
    - { termination: true, within: 5s, after: settle }
    - { non-triviality: true, within: 5s, after: settle }
