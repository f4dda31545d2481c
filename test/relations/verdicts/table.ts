// The cells of the relations for verdicts. The rows come from the registries, so a new liveness property gets cells at
// once, and they fail until the system in `beacon/` has a mistake for it.
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { livenessProperties } from '../../../src/core/checkers/liveness/registry.ts';
import { reportedLiveness } from '../../../src/programs/shared/observations/properties.ts';
import { project } from '../../programs/async/simulate.ts';

export type NodeKind = 'class' | 'async' | 'native';

export interface Cell {
  readonly kind: NodeKind;
  readonly check: string;
  /** For a program without a protocol file, `protocol` means that the check is a default. */
  readonly declaredBy: 'protocol' | 'scenario' | 'nobody';
}

const OWN = ['own-liveness', 'own-safety'];
const IMPLIED = ['progress', 'leader', 'all-decided', 'some-decided'];
/** The beacon has neither transactions nor changes of members. `laws/verdicts` tries these with the real protocols. */
const BEYOND_BEACON = ['transactions-decided', 'members-changed'];
const GENERIC = livenessProperties.map(({ name }) => name).filter((name) => !BEYOND_BEACON.includes(name));
const REPORTED = reportedLiveness.map(({ name }) => name);

export function cellsOf(kind: NodeKind): readonly Cell[] {
  return [...new Set([...GENERIC, ...REPORTED, ...OWN, 'never'])]
    .flatMap((check) =>
      (['protocol', 'scenario', 'nobody'] as const).map((declaredBy) => ({ kind, check, declaredBy })),
    )
    .filter(canBeWritten);
}

function canBeWritten({ kind, check, declaredBy }: Cell): boolean {
  if (check === 'never') return declaredBy === 'scenario';
  if (declaredBy === 'nobody' && !IMPLIED.includes(check)) return false;
  if (kind === 'class') return GENERIC.includes(check) || OWN.includes(check);
  // A program cannot report the observation `commit`.
  if (check === 'all-decided') return false;
  if (kind === 'async') return true;
  // A native program has no protocol file.
  const isDefault = check === 'progress' || REPORTED.includes(check);
  return !OWN.includes(check) && declaredBy !== (isDefault ? 'nobody' : 'protocol');
}

/** Returns a scenario whose faults expose the mistake, and one without faults that a hunt can start from. */
export function documentsOf(cell: Cell, hasMistake: boolean) {
  const { kind, check } = cell;
  const hasClients = livenessProperties.some(({ name, needsClients }) => name === check && needsClients);
  const calm = {
    scenario: 'calm',
    protocol: protocolOf(cell, hasMistake, hasClients),
    nodes: 3,
    ...(hasClients && { clients: { workload: 'register', keys: 1, count: 3 } }),
    run: { seeds: 1, ...(kind === 'native' && { tests: [] }) },
    expect: expectationsOf(cell),
  };
  const faulty = {
    ...calm,
    ...(check === 'reads-converge' && { clients: { ...calm.clients, finalReads: true } }),
    run: { ...calm.run, for: '2s' },
    faults: [
      { at: '500ms', crash: check === 'progress' ? 'all' : 'n2', for: '100ms' },
      ...(check === 'strong-completeness' ? [{ at: '1500ms', crash: 'n3', for: 'forever' }] : []),
    ],
  };
  return { calm, faulty, hasClients };
}

/** Writes the system and its two scenarios. */
export function filesOf(cell: Cell, hasMistake: boolean) {
  const { calm, faulty, hasClients } = documentsOf(cell, hasMistake);
  const directory = project({
    'cell.mjs': `export default ${JSON.stringify({ ...cell, hasMistake, hasClients })};`,
    'calm.yaml': JSON.stringify(calm),
    'faulty.yaml': JSON.stringify(faulty),
  });
  cpSync(fileURLToPath(new URL('beacon', import.meta.url)), directory, { recursive: true });
  if (cell.kind === 'native') execFileSync('gcc', ['-w', 'beacon.c', '-o', 'beacon'], { cwd: directory });
  return { calm: join(directory, 'calm.yaml'), faulty: join(directory, 'faulty.yaml') };
}

function protocolOf({ kind, check, declaredBy }: Cell, hasMistake: boolean, hasClients: boolean) {
  if (kind === 'class') return { use: './class.mjs' };
  if (kind === 'native') {
    const run = ['./beacon', '{name}', check, String(hasMistake)];
    return { speaks: 'sockets', run, events: true, ...(hasClients && { driver: './driver.mjs' }) };
  }
  const needsFile = OWN.includes(check) || hasClients || (declaredBy === 'protocol' && !REPORTED.includes(check));
  return needsFile ? { use: './async.mjs' } : { main: './main.mjs' };
}

function expectationsOf({ check, declaredBy }: Cell) {
  if (check === 'own-safety') return declaredBy === 'scenario' ? { always: [check] } : {};
  if (check === 'never') return { always: [], never: [{ mark: 'broken', in: 'every-scenario' }] };
  return { always: [], ...(declaredBy === 'scenario' && { eventually: [check] }) };
}
