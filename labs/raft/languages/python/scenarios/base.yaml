# -S shortens the startup of Python, and hides installed packages.
protocol: { run: [python3, -S, ../raft.py], speaks: maelstrom, services: false }
