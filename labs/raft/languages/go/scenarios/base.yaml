protocol: { run: [../program], speaks: maelstrom, services: false }
