# A new leader proposes a no-op, although a promise reports a vote.
scenario: no-adoption
protocol: ./no-adoption.mjs
nodes: 3
steps:
  - fire n1 Leader
  - flush
  - request c1 n1 write x = 1
  - flush c1 n1 n2 except Decided
  - drop
  - crash n1
  - fire n3 Leader
