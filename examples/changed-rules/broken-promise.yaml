# An acceptor ignores its promise. Here, n1 and n3 both finish phase 1 before either sends its Accept.
scenario: broken-promise
protocol: ./broken-promise.mjs
nodes: 3
given:
  n1: { proposes: X }
  n3: { proposes: Y }
steps:
  - fire n1 Propose
  - flush n1 n2 except Accept
  - fire n3 Propose
  - flush n2 n3 except Accept
  - deliver n1 n2 Accept
  - deliver n3 n2 Accept
