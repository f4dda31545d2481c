"""One Raft server. See README.md."""
import sys

from node import Node

node = Node()
SNAPSHOT_AFTER = int(sys.argv[1]) if len(sys.argv) > 1 else 0  # 0 before stage 4


@node.on('init')
def init(src, body):
    """Called at the first start and after each crash."""
    node.becomes('follower', node.disk.get('term', 0))


@node.on('request_vote')
def request_vote(src, body):
    pass


@node.on('append_entries')
def append_entries(src, body):
    pass


@node.on('install_snapshot')
def install_snapshot(src, body):
    pass


@node.on('read')
@node.on('write')
@node.on('cas')
def request(client, body):
    node.reply(client, body, {'type': 'error', 'code': 11})


node.run()
