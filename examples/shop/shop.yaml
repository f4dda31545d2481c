scenario: shop
about: An order is charged once, even if the payment service is killed before it responds.
protocol:
  main: { db: ./db.js, payments: ./payments.js, orders: ./orders.js, customer: ./customer.js }
  env: { DATABASE_URL: 'postgres://app@db/shop', PAYMENTS_URL: 'http://payments:3000' }
network: { latency: 1..5ms }
faults:
  - { when: { mark: committed }, kill: payments, for: 100ms }
run: { for: 3s, settle: 1s, seeds: 1..20 }
variants:
  no-key: {}
  unique-key: { protocol.env.UNIQUE_KEY: 1 }
