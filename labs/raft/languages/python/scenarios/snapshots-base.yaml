protocol: { run: [python3, -S, ../raft.py, '10'], speaks: maelstrom, maxStoredBytes: 8000 }
