import { clientNames } from '../../client-names.ts';
import type { Scenario } from '../../scenario.ts';
import {
  type Command,
  CommandError,
  ENGINE_EVENT_NAMES,
  fileMeantBy,
  flushedBy,
  forgottenBy,
  isVerb,
  unknown,
  type Verb,
} from '../../text/step-syntax.ts';
import { argumentsOf } from './request-arguments.ts';

/**
 * Checks the words of a command against its scenario. A command that passes can fail only because of the state of the
 * run.
 *
 * @throws CommandError
 */
export function checkNames({ verb, words }: Command, scenario: Scenario): void {
  CHECKS[verb]?.(words, new Names(scenario));
}

/** The operations that `request` accepts. */
export function operationsOf({ clients: { workload, mix }, protocol }: Scenario): readonly string[] {
  return Object.keys({ ...workload?.mix, ...mix }).filter((f) => !protocol.unsupportedOperations?.includes(f));
}

type Check = (words: readonly string[], names: Names) => void;

const ofServer: Check = ([name], names) => names.server(name!);

const ofNodes: Check = (words, names) => {
  for (const name of words) names.node(name);
};

const ofMessage: Check = ([from, to, type, nth], names) => {
  if (type === undefined) return;
  ofNodes([from!, to!], names);
  names.message(type, to!);
  checkPosition(nth);
};

const CHECKS: Readonly<Partial<Record<Verb, Check>>> = {
  deliver: ofMessage,
  drop: ofMessage,
  duplicate: ofMessage,
  crash: ofServer,
  restart: ofServer,
  cut: ofNodes,
  sync: ofNodes,
  heal(words, names) {
    if (words.length === 1)
      throw new CommandError('To heal one link, name both of its nodes. To heal all links, name no nodes.');
    ofNodes(words, names);
  },
  flush(words, names) {
    const { nodes, held } = flushedBy(words);
    ofNodes(nodes, names);
    for (const type of held) names.message(type);
  },
  fire([node, timer, ...key], names) {
    names.timer(timer!, node!);
    const stray = key.find(isVerb);
    if (stray !== undefined) throw new CommandError(`Unexpected word '${stray}'. Make it a step of its own.`);
  },
  forget(words, names) {
    const { node, files } = forgottenBy(words);
    names.server(node);
    for (const file of files) names.file(file);
  },
  handle([node, event, nth], names) {
    names.node(node!);
    checkAmong('event', event!, ENGINE_EVENT_NAMES);
    checkPosition(nth);
  },
  request: (words, names) => names.request(words),
};

function checkAmong(what: string, name: string, known: readonly string[]): void {
  if (!known.includes(name)) unknown(what, name, known);
}

function checkPosition(nth = '1'): void {
  if (!/^[1-9]\d*$/.test(nth)) throw new CommandError(`Unexpected word '${nth}'. Expected a position such as 2.`);
}

/** The names that a scenario defines. Each method throws a `CommandError` for any other name. */
class Names {
  private readonly scenario: Scenario;
  private readonly servers: readonly string[];

  constructor(scenario: Scenario) {
    this.scenario = scenario;
    this.servers = scenario.nodes.map(({ name }) => name);
  }

  node(name: string): void {
    const { scenario, servers } = this;
    checkAmong('node', name, [...servers, ...clientNames(scenario), ...Object.keys(scenario.protocol.services ?? {})]);
  }

  server(name: string): void {
    this.node(name);
    if (!this.servers.includes(name)) throw new CommandError(`${name} is not a server.`);
  }

  /** A protocol declares only the messages of its servers, and a server may handle undeclared ones. */
  message(type: string, to?: string): void {
    if (to !== undefined && !this.servers.includes(to)) return;
    if (this.handles(`on${type}`) || this.handles('onAnyMessage')) return;
    checkAmong('message', type, [...Object.keys(this.scenario.protocol.receives), 'Reply']);
  }

  timer(name: string, node: string): void {
    this.node(node);
    if (!this.servers.includes(node) || this.handles(`on${name}Timeout`)) return;
    checkAmong('timer', name, Object.keys(this.scenario.protocol.timers));
  }

  file(name: string): void {
    const { disk } = this.scenario.protocol;
    if (disk.length > 0) checkAmong('file', fileMeantBy(name, disk), disk);
  }

  request([client, server, f, ...words]: readonly string[]): void {
    const { scenario } = this;
    checkAmong('client', client!, clientNames(scenario));
    const entries = scenario.nodes.filter(({ role }) => role === scenario.protocol.entryRole).map(({ name }) => name);
    checkAmong(`server for ${client}:`, server!, entries.length > 0 ? entries : this.servers);
    checkAmong('operation', f!, operationsOf(scenario));
    argumentsOf(f!, words, scenario, 1);
  }

  private handles(method: string): boolean {
    const { protocol, bug } = this.scenario;
    const sources = [protocol.node, bug?.node ?? {}];
    const classes = sources.flatMap((source) => (typeof source === 'function' ? [source] : Object.values(source)));
    return classes.some(({ prototype }) => method in prototype);
  }
}
