import { instant } from '../../core/base/text/quantities.ts';
import { transactionName } from '../../core/base/text/transaction-name.ts';
import type { Request } from '../../core/models/client.ts';
import type { PicturedMessage } from '../../core/protocol/picture.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { COMMANDS, type Verb } from '../../core/scenario/text/step-syntax.ts';
import { attempt } from '../../report/counterexample/attempt.ts';
import { wordsOf } from '../../report/counterexample/counterexample.ts';
import { contentOf } from '../../report/counterexample/message-fields.ts';
import { notationOf } from '../../report/counterexample/notation.ts';
import { hitInWords } from '../../report/faults-in-words.ts';
import { requestInWords } from '../../report/narration/clients.ts';
import { effectsOf } from '../../report/narration/effects.ts';
import { printable } from '../../report/terminal/text.ts';
import { narratorContextOf } from '../../report/traces/trace-setting.ts';
import type { PendingMessage } from '../explore/interactive/position.ts';
import type { Attempt } from './puzzle.ts';
import { sentenceOf } from './sentences.ts';
import { logLines, sectionLines, separated, stateLines } from './state-text.ts';

const EFFECTS: Readonly<Record<Verb, string>> = {
  deliver: 'delivers a message, or the Nth of its type on that link',
  drop: 'loses a message, or all of them',
  duplicate: 'delivers a message, and keeps a copy in flight',
  flush: 'delivers all messages, or those between the nodes, until none is left',
  fire: 'makes a timer expire',
  crash: 'crashes a server',
  restart: 'starts a server, after crashing it if it is running',
  forget: "erases data on a server's disk",
  cut: 'cuts the links from a node to the named nodes, or to all servers',
  heal: 'repairs a cut link, or all of them',
  end: 'ends the fault with this number',
  request: 'makes a client send a request',
  next: 'processes the event that is due first',
  wait: 'processes all events that are due within a time, such as 100ms',
  play: 'lets the cluster run by itself',
  disks: 'chooses whether writes wait for the command sync',
  sync: "makes a server's writes durable",
  handle: 'processes another kind of pending event',
};

export function helpLines(): readonly string[] {
  return Object.entries(COMMANDS).flatMap(([verb, syntax]) => [
    `${verb} ${syntax}`.trim(),
    `    ${EFFECTS[verb as Verb]}`,
  ]);
}

/** Formats the servers, the messages in flight and the other choices of a puzzle for a terminal. */
export function positionLines(
  scenario: Scenario,
  { position, picture, trace }: Attempt,
  columns: number,
): readonly string[] {
  const { nodes, messages, events, faults, requests, nowUs } = position;
  const inFlight = messages.map((message, index) => [String(index + 1), messageInWords(message, scenario)] as const);
  const timers = nodes
    .filter(({ isServer }) => isServer)
    .flatMap(({ name }) => {
      const commands = events.filter(({ node }) => node === name).map(({ command }) => command);
      return commands.length === 0 ? [] : [[name, commands.join(', ')] as const];
    });
  const active = faults.map(({ id, verb, nodes: names, cut }) => [`end ${id}`, hitInWords(verb, names, cut)] as const);
  const clients = requests.clients.map(({ name, servers }) => {
    const server = servers.length === 1 ? servers[0] : 'SERVER';
    return [name, requests.operations.map((operation) => `request ${name} ${server} ${operation}`).join(', ')] as const;
  });
  return separated(
    stateLines('Servers', picture, columns),
    logLines(scenario, trace, nowUs, columns),
    sectionLines('Messages in flight (deliver, drop or duplicate NUMBER)', inFlight, columns),
    sectionLines('Timers that you can fire', timers, columns),
    sectionLines('Faults that you can end', active, columns),
    sectionLines('Requests that you can send', clients, columns),
  );
}

/** Labels a message as the player does. Only a protocol without labels needs the message's fields. */
function messageInWords({ from, to, type, content }: PendingMessage, scenario: Scenario): string {
  const { picture } = scenario.protocol;
  const message = content as PicturedMessage;
  const route = `from ${from} to ${to}`;
  const label = attempt(() => picture?.message?.(message, narratorContextOf([], scenario)));
  if (label === undefined)
    return sentenceOf({ text: `${type} ${route}`, note: contentOf({ message: notationOf(scenario).value(message) }) });
  const { epochName = 'epoch' } = picture!;
  const { operation } = message as Partial<Request>;
  const facts = [
    operation !== undefined && requestInWords({ ...operation }),
    label.text === undefined && label.answer,
    message.transaction === undefined
      ? typeof message[epochName] === 'number' && `${epochName} ${message[epochName]}`
      : transactionName(message.transaction),
  ].filter(Boolean);
  return printable(sentenceOf({ text: `${label.text ?? type} ${route}`, note: facts.join(', ') || null }));
}

/** Tells what a command did, in the sentences that the player shows. */
export function effectLines(
  scenario: Scenario,
  before: Attempt,
  { trace }: Attempt,
  columns: number,
): readonly string[] {
  const words = wordsOf(trace, scenario.protocol.leaderRole, notationOf(scenario));
  const rows = effectsOf(trace, scenario, words, before.trace.length).map(
    (effect) => [instant(effect.timeUs), [effect.node, sentenceOf(effect)].join(' ').trim()] as const,
  );
  return sectionLines('What happens', rows, columns);
}
