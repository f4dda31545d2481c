# The primary responds before any backup has the update.
scenario: hasty
protocol: ./hasty.mjs
nodes: 3
steps:
  - wait 500ms
  - request c1 n1 write x = 1
  - flush except Replicate
  - drop
  - crash n1
