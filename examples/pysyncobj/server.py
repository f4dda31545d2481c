"""A key-value store on PySyncObj. It answers "ID OPERATION KEY VALUE" over UDP."""
import json
import os
import socket
import sys

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, SyncObjConsumer, replicated

ROLES = ['follower', 'candidate', 'leader']
events = open(os.environ.get('SPLITBRAIN_EVENTS', os.devnull), 'a', buffering=1)


def observe(kind, **fields):
    events.write(json.dumps({'observe': kind, **fields}) + '\n')


class Store(SyncObjConsumer):
    def __init__(self):
        super().__init__()
        self.data = {}
        self.count = 0

    @replicated
    def apply(self, operation, key, value):
        self.count += 1
        observe('apply', index=self.count, command=f'{operation} {key} {value}')
        if operation == 'put':
            self.data[key] = value
        elif operation == 'append':
            self.data[key] = self.data.get(key, '') + value
        return self.data.get(key, '')

    def _deserialize(self, snapshot):
        super()._deserialize(snapshot)
        observe('restore', index=self.count)


def on_role(_old, new):
    observe('role', role=ROLES[new], epoch=raft.raftCurrentTerm)


def serve(request, sender):
    number, *command = request.decode().split(' ', 3)

    def reply(result, error):
        outcome = f'ok {result}' if error == FAIL_REASON.SUCCESS else 'unknown'
        front.sendto(f'{number} {outcome}'.encode(), sender)

    store.apply(*command, callback=reply)


me, *members = (f'{name}:8000' for name in sys.argv[1:])
store = Store()
settings = SyncObjConf(
    journalFile='journal', fullDumpFile='dump', logCompactionMinEntries=10, useFork=False, onStateChanged=on_role
)
raft = SyncObj(me, [member for member in members if member != me], settings, consumers=[store])
front = socket.socket(type=socket.SOCK_DGRAM)
front.bind(('127.0.0.1', 7000))
print('listening', flush=True)
while True:
    serve(*front.recvfrom(65536))
