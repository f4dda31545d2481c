protocol: { run: [../program, '10'], speaks: maelstrom, maxStoredBytes: 8000 }
