protocol: { run: [python3, -S, ../raft.py, '10'], speaks: maelstrom, services: false, maxStoredBytes: 8000 }
