# The participants decide by their own states, without the termination protocol. Only one of them has received
# PreCommit.
scenario: own-state
protocol: ./own-state.mjs
nodes: 2
steps:
  - request c1 coordinator1 transfer participant1 participant2
  - flush except PreCommit
  - deliver coordinator1 participant1 PreCommit
  - drop
  - crash coordinator1
