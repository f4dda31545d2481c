#!/usr/bin/env python3
"""A key-value store. The first node stores all data, and the other nodes forward requests to it.

No crash loses data. As an exercise, keep the store available while the first node is down.
"""
from node import Node

node = Node()


def is_primary():
    return node.id == node.ids[0]


@node.on('init')
def init(src, body):
    if is_primary(): node.becomes('leader', 1)


@node.on('read')
@node.on('write')
@node.on('cas')
def handle(client, body):
    if not is_primary(): node.send(node.ids[0], {'type': 'forward', 'client': client, 'request': body})
    elif body['type'] == 'read' or is_new(client, body['msg_id']): node.reply(client, body, execute(body))


@node.on('forward')
def forwarded(src, body):
    handle(body['client'], body['request'])


def is_new(client, msg_id):
    """The network may duplicate a request, and an update must not take effect twice. A client's IDs only increase."""
    if msg_id <= node.disk.get('last-' + client, -1): return False
    node.store('last-' + client, msg_id)
    return True


def execute(body):
    kind, key = body['type'], body['key']
    if kind == 'write': node.store(key, body['value'])
    elif key not in node.disk: return {'type': 'error', 'code': 20, 'text': 'no such key'}
    elif kind == 'read': return {'type': 'read_ok', 'value': node.disk[key]}
    elif node.disk[key] != body['from']: return {'type': 'error', 'code': 22, 'text': 'value does not match'}
    else: node.store(key, body['to'])
    return {'type': kind + '_ok'}


node.run()
