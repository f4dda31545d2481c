scenario: packages
about: Widely used servers and clients exchange a message, unmodified, on a network that loses packets.
protocol:
  main: { servers: ./servers.js, clients: ./clients.js }
network: { latency: 1..20ms, loss: 2% }
run: { for: 20s, settle: 0, seeds: 1..10 }
expect:
  sometimes: [express, fastify, koa, axios, got, undici, ws, socket-io, ioredis, pino]
