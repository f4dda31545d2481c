# A monitor allows a heartbeat only 1 ms, but a message takes 5 ms.
scenario: no-margin
protocol: ./no-margin.mjs
nodes: 2
steps: []
