// Finds the mutants of a file, and compiles them into it behind the switch in switch.ts.
import { parseAst } from 'rolldown/parseAst';
import type { ESTree } from 'rolldown/utils';

type Node = ESTree.Node;

export interface Mutant {
  readonly id: string;
  readonly file: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
  readonly original: string;
  readonly replacement: string;
  /** A pure expression has no side effects, so both of its versions can be evaluated and compared. */
  readonly kind: 'statement' | 'expression' | 'pure';
}

const OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '===': ['!=='],
  '!==': ['==='],
  '&&': ['||'],
  '||': ['&&'],
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
  '%': ['*'],
  '+=': ['-='],
  '-=': ['+='],
  '??=': ['='],
};

const METHODS = new Map([
  ['min', 'max'],
  ['max', 'min'],
  ['some', 'every'],
  ['every', 'some'],
]);

const STATEMENTS = /^(Expression|Break|Continue|Throw)Statement$/;
const SIDE_EFFECTS = /^(Call|New|Assignment|Update|Yield|Await)Expression$/;
/** Code outside these nodes runs only once, when its module is loaded, so a switch could not change it. */
const DEFERRED = /Function|^PropertyDefinition$/;

function childrenOf(node: Node): Node[] {
  const values = Object.values(node).flat();
  return values.filter((value) => typeof value?.type === 'string');
}

function isPure(node: Node): boolean {
  return !SIDE_EFFECTS.test(node.type) && childrenOf(node).every(isPure);
}

function kindOf(node: Node): Mutant['kind'] {
  if (STATEMENTS.test(node.type)) return 'statement';
  return isPure(node) ? 'pure' : 'expression';
}

/** Replaces a condition by a constant, or removes one side of `&&` or `||`. */
function constantsFor(node: Node, parent: Node): string[] {
  if (parent.type === 'IfStatement' || parent.type === 'ConditionalExpression') {
    return parent.test === node ? ['true', 'false'] : [];
  }
  if (parent.type !== 'LogicalExpression' || parent.operator === '??') return [];
  return [parent.operator === '&&' ? 'true' : 'false'];
}

/** The names of a module's numeric constants. They are mutated where they are used. */
function thresholdsOf(text: string): ReadonlySet<string> {
  const declarations = text.matchAll(/^(?:export )?const ([A-Z_]+)(?:: \w+)? = [\dA-Z_.e */+-]+;$/gm);
  return new Set([...declarations].map(([, name]) => name!));
}

/** Doubles a numeric constant, or a number other than 0 and 1. */
function doublingsFor(node: Node, thresholds: ReadonlySet<string>): string[] {
  if (node.type === 'Identifier') return thresholds.has(node.name) ? [`2 * ${node.name}`] : [];
  if (node.type !== 'Literal' || typeof node.value !== 'number') return [];
  return node.value === 0 || node.value === 1 ? [] : [String(2 * node.value)];
}

function replacementsFor(node: Node, text: string): string[] {
  const textOf = ({ start, end }: Node) => text.slice(start, end);
  switch (node.type) {
    case 'BinaryExpression':
    case 'LogicalExpression':
    case 'AssignmentExpression':
      return (OPERATORS[node.operator] ?? []).map((other) => `(${textOf(node.left)}) ${other} (${textOf(node.right)})`);
    case 'UnaryExpression':
      return node.operator === '!' || node.operator === '-' ? [textOf(node.argument)] : [];
    case 'Literal':
      return typeof node.value === 'boolean' ? [String(!node.value)] : [];
    case 'CallExpression': {
      if (node.callee.type !== 'MemberExpression') return [];
      const { property } = node.callee;
      const other = METHODS.get(textOf(property));
      return other ? [text.slice(node.start, property.start) + other + text.slice(property.end, node.end)] : [];
    }
    default:
      return STATEMENTS.test(node.type) && !textOf(node).startsWith('super(') ? [';'] : [];
  }
}

export function mutantsOf(file: string, text: string): Mutant[] {
  const mutants: Mutant[] = [];
  const thresholds = thresholdsOf(text);
  const visit = (parent: Node, isDeferred: boolean): void => {
    for (const node of childrenOf(parent)) {
      if (node.type === 'TSLiteralType') continue;
      const { start, end } = node;
      const replacements = isDeferred
        ? [...constantsFor(node, parent), ...replacementsFor(node, text), ...doublingsFor(node, thresholds)]
        : [];
      for (const replacement of replacements) {
        const id = `${file}#${mutants.length}`;
        const line = text.slice(0, start).split('\n').length;
        mutants.push({ id, file, line, start, end, original: text.slice(start, end), replacement, kind: kindOf(node) });
      }
      visit(node, isDeferred || DEFERRED.test(node.type));
    }
  };
  visit(parseAst(text, { lang: 'ts' }, file), false);
  return mutants;
}

function switched({ id, kind, replacement }: Mutant, original: string): string {
  const name = JSON.stringify(id);
  if (kind === 'statement') return `{ if (!mutantSwitch.isOn(${name})) ${original} }`;
  if (kind === 'pure') return `mutantSwitch.choose(${name}, () => (${original}), () => (${replacement}))`;
  return `(mutantSwitch.isOn(${name}) ? (${replacement}) : (${original}))`;
}

/** Returns the text of a file that contains all of these mutants. */
export function withMutants(text: string, mutants: readonly Mutant[]): string {
  const outermostFirst = mutants.toSorted((a, b) => a.start - b.start || b.end - a.end);
  const rewrite = (start: number, end: number): string => {
    const next = outermostFirst[0];
    if (next === undefined || next.start >= end) return text.slice(start, end);
    outermostFirst.shift();
    return text.slice(start, next.start) + switched(next, rewrite(next.start, next.end)) + rewrite(next.end, end);
  };
  return rewrite(0, text.length);
}
