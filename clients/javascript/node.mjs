// A node library for splitbrain (deterministic, in virtual time) and Maelstrom (in real time).
// To stay deterministic, use now(), after() and random(). Do not use Date, timers, Math.random or asynchronous I/O.
import { readSync, writeSync } from 'node:fs';

const virtual = process.env.SPLITBRAIN === 'virtual';
const handlers = new Map();
const waiting = new Map();
const alarms = [];
let [micros, count, state, output, timer] = [0, 0, 1, '', null];

const clock = () => (virtual ? micros : Math.floor(performance.now() * 1000));
const write = (line) => {
  output += `${JSON.stringify(line)}\n`;
};
const tell = (line) => virtual && write(line);

export const node = {
  id: null,
  ids: [],
  /** Durable state. Change it only with store(). */
  disk: {},
  /** Registers handler(src, body) for a message type. */
  on: (type, handler) => handlers.set(type, handler),
  /** Milliseconds on this node's clock. */
  now: () => clock() / 1000,
  /** Returns a random number in [0, 1) (mulberry32). */
  random() {
    if (!virtual) return Math.random();
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  },
  /** Calls action() after a delay. Returns a function that cancels the timer. */
  after(ms, action) {
    const alarm = { at: clock() + Math.max(0, Math.round(ms * 1000)), action };
    const later = alarms.findIndex(({ at }) => at > alarm.at);
    alarms.splice(later < 0 ? alarms.length : later, 0, alarm);
    return () => void (alarms.includes(alarm) && alarms.splice(alarms.indexOf(alarm), 1));
  },
  send: (dest, body) => write({ src: node.id, dest, body }),
  reply: (src, request, body) => node.send(src, { ...body, in_reply_to: request.msg_id }),
  /** Sends a request and calls then(response) if a response arrives. */
  ask(dest, body, then) {
    waiting.set(++count, then);
    node.send(dest, { ...body, msg_id: count });
  },
  /** Stores a value durably; null deletes it. Later messages wait for the write. */
  store(key, value) {
    if (value === null) delete node.disk[key];
    else node.disk[key] = value;
    tell({ store: [key, value] });
  },
  /** Reports this node's role. splitbrain can target the 'leader' with faults, and allows one leader per epoch. */
  becomes: (role, epoch = 0) => tell({ role, epoch }),
  /** Records a coverage point for `sometimes` and `never`. */
  mark: (name) => tell({ mark: name }),
  /** Reports an applied log entry; null is a no-op. Nodes must agree on the command at each index. */
  applied: (index, command) => tell({ apply: index, command }),
  /** Reports an observation, such as a vote or a decision. See docs/reference/events.md. */
  report: (record) => tell(record),
  /** Reports the configuration that was committed at a log index, which completes a 'reconfigure' request. */
  members: (index, names) => tell({ members: names, index }),
  run,
};

function handle({ now = 0, seed, disk, src, body }) {
  micros = now;
  // Start from the clock, so that message IDs from before a restart are not reused.
  if (seed !== undefined) [state, node.disk, count] = [seed, disk, now];
  if (body?.type === 'init') {
    [node.id, node.ids] = [body.node_id, body.node_ids];
    node.reply(src, body, { type: 'init_ok' });
  }
  const then = waiting.get(body?.in_reply_to);
  waiting.delete(body?.in_reply_to);
  if (then !== undefined) then(body);
  else if (body !== undefined) handlers.get(body.type)?.(src, body);
  rest();
}

/** Runs the expired timers and reports the next wake-up time. */
function rest() {
  while (alarms.length > 0 && alarms[0].at <= clock()) alarms.shift().action();
  tell({ idle: alarms[0]?.at ?? null });
  clearTimeout(timer);
  if (!virtual && alarms.length > 0) timer = setTimeout(rest, (alarms[0].at - clock()) / 1000);
  for (let bytes = Buffer.from(output); bytes.length > 0;) bytes = bytes.subarray(writeSync(1, bytes));
  output = '';
}

function run() {
  let input = Buffer.alloc(0);
  const hear = (bytes) => {
    input = Buffer.concat([input, bytes]);
    for (let end = input.indexOf(10); end >= 0; end = input.indexOf(10)) {
      const line = input.subarray(0, end);
      input = input.subarray(end + 1);
      handle(JSON.parse(line));
    }
  };
  rest();
  if (!virtual) return void process.stdin.on('data', hear).on('end', () => process.exit());
  const buffer = Buffer.alloc(65536);
  for (let length = readSync(0, buffer); length > 0; length = readSync(0, buffer)) hear(buffer.subarray(0, length));
}
