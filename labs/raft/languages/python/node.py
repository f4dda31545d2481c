"""A node library for splitbrain (deterministic, in virtual time) and Maelstrom (in real time).

To stay deterministic, use node.now(), node.after() and node.random. Do not use threads or the time and random modules,
and do not depend on the iteration order of a set.
"""
import copy, heapq, json, os, random, select, sys, time

VIRTUAL = os.environ.get('SPLITBRAIN') == 'virtual'


class Node:
    def __init__(self):
        self.id, self.ids, self.random = None, [], random.Random()
        self.disk = {}  # durable state; change it only with store()
        self._handlers, self._waiting, self._alarms, self._count = {}, {}, [], 0
        self._micros, self._input, self._output = 0, b'', []

    def on(self, kind):
        """Decorator that registers handler(src, body) for a message type."""
        return lambda handler: self._handlers.__setitem__(kind, handler) or handler

    def now(self):
        """Seconds on this node's clock."""
        return self._clock() / 1e6

    def after(self, seconds, action):
        """Calls action() after a delay. Returns a function that cancels the timer."""
        self._count += 1
        alarm = [self._clock() + max(0, round(seconds * 1e6)), self._count, action]
        heapq.heappush(self._alarms, alarm)
        return lambda: alarm.__setitem__(2, lambda: None)

    def send(self, dest, body):
        self._output.append({'src': self.id, 'dest': dest, 'body': body})

    def reply(self, src, request, body):
        self.send(src, {**body, 'in_reply_to': request['msg_id']})

    def ask(self, dest, body, then):
        """Sends a request and calls then(response) if a response arrives."""
        self._count += 1
        self._waiting[self._count] = then
        self.send(dest, {**body, 'msg_id': self._count})

    def store(self, key, value):
        """Stores a value durably; None deletes it. Later messages wait for the write."""
        self.disk[key] = value
        if value is None: del self.disk[key]
        self._tell({'store': [key, value]})

    def becomes(self, role, epoch=0):
        """Reports this node's role. splitbrain can target the 'leader' with faults, and allows one leader per epoch."""
        self._tell({'role': role, 'epoch': epoch})

    def mark(self, name):
        """Records a coverage point for `sometimes` and `never`."""
        self._tell({'mark': name})

    def applied(self, index, command):
        """Reports an applied log entry; None is a no-op. Nodes must agree on the command at each index."""
        self._tell({'apply': index, 'command': copy.deepcopy(command)})

    def report(self, record):
        """Reports an observation, such as a vote or a decision. See docs/reference/events.md."""
        self._tell(copy.deepcopy(record))

    def members(self, index, names):
        """Reports the configuration that was committed at a log index, which completes a 'reconfigure' request."""
        self._tell({'members': list(names), 'index': index})

    def _tell(self, line):
        if VIRTUAL: self._output.append(line)

    def _clock(self):
        return self._micros if VIRTUAL else time.monotonic_ns() // 1000

    def _flush(self):
        text = ''.join(json.dumps(line) + '\n' for line in self._output).encode()
        self._output = []
        while text: text = text[os.write(1, text):]

    def _next(self):
        """Returns the next input line, or {} if a timer expires first."""
        self._tell({'idle': self._alarms[0][0] if self._alarms else None})
        self._flush()
        while b'\n' not in self._input:
            wait = None if VIRTUAL or not self._alarms else max(0, self._alarms[0][0] - self._clock()) / 1e6
            if not select.select([0], [], [], wait)[0]: return {}
            more = os.read(0, 65536)
            if not more: sys.exit()
            self._input += more
        line, self._input = self._input.split(b'\n', 1)
        return json.loads(line)

    def _handle(self, src, body):
        if body['type'] == 'init':
            self.id, self.ids = body['node_id'], body['node_ids']
            self.reply(src, body, {'type': 'init_ok'})
        then = self._waiting.pop(body.get('in_reply_to'), None)
        if then: then(body)
        elif body['type'] in self._handlers: self._handlers[body['type']](src, body)

    def run(self):
        while True:
            line = self._next()
            self._micros = line.get('now', 0)
            if 'seed' in line: self.random, self.disk = random.Random(line['seed']), line['disk']
            if 'seed' in line: self._count = line['now']  # avoids reusing message IDs from before a restart
            if 'body' in line: self._handle(line['src'], line['body'])
            while self._alarms and self._alarms[0][0] <= self._clock(): heapq.heappop(self._alarms)[2]()
