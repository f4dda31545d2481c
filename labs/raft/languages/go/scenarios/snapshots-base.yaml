protocol: { run: [../program, '10'], speaks: maelstrom, services: false, maxStoredBytes: 8000 }
