import { execFileSync, spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { readableName } from '../../../src/programs/native/node/inspection/symbol-names.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import { find } from './scenarios.ts';

it.each([
  ['_ZN5mongo4repl15OplogWriterImpl4_runEv', 'mongo::repl::OplogWriterImpl::_run'],
  ['_ZN26_$LT$T$u20$as$u20$a..B$GT$4sync17h0123456789abcdefE', '<T as a::B>::sync'],
  ['_ZN5store3log6append17h0123456789abcdefE', 'store::log::append'],
  ['_RNvMNtCslsVkK6sCHFl_1s3logNtB2_3Log6append', '<s::log::Log>::append'],
  ['_RINvNtCslsVkK6sCHFl_1s3log5flushlEB4_', 's::log::flush'],
  ['_RNvB_1a', '_RNvB_1a'],
  ['_ZL5flushi', 'flush'],
  ['_ZN5store3LogIiE6appendEv', '_ZN5store3LogIiE6appendEv'],
  ['main', 'main'],
])('shows %s as %s', (symbol, name) => {
  expect(readableName(symbol)).toBe(name);
});

const hasBinutils = process.platform === 'linux' && spawnSync('c++filt', ['--version']).status === 0;

it.runIf(hasBinutils)("agrees with c++filt on the functions of Node's executable", () => {
  const options = { encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
  const symbols = execFileSync('nm', ['-D', process.execPath], options).match(/(?<= [TW] )_Z\w+$/gm) ?? [];
  const decoded = symbols.filter((symbol) => readableName(symbol) !== symbol);
  const expected = execFileSync('c++filt', ['-p'], { ...options, input: decoded.join('\n') });
  // c++filt keeps the hash that ends the name of a Rust function.
  expect(decoded.map(readableName).join('\n')).toBe(expected.replace(/::h[\da-f]{16}$/gm, ''));
  expect(decoded.length).toBeGreaterThanOrEqual(symbols.length / 4);
});

/** Removes each `<…>` that follows a name or `::`, the innermost first. */
function withoutGenericArguments(name: string): string {
  const shorter = name.replace(/(::|(?<=\w))<[^<>]*>/g, '');
  return shorter === name ? name : withoutGenericArguments(shorter);
}

it.runIf(hasBinutils && find('rustc'))('agrees with c++filt on the functions of a Rust program', () => {
  const options = { encoding: 'utf8', cwd: temporaryDirectory() } as const;
  execFileSync('rustc', ['-o', 'program', '-'], { ...options, input: 'fn main() { println!("{:?}", vec![1]); }' });
  const symbols = execFileSync('nm', ['program'], options).match(/(?<= [Tt] )_R\w+$/gm) ?? [];
  const decoded = symbols.filter((symbol) => readableName(symbol) !== symbol);
  const theirs = execFileSync('c++filt', ['-p'], { ...options, input: decoded.join('\n') }).split('\n');
  const expected = theirs.map((name) => withoutGenericArguments(name.replace(/\[[\da-f]+\]|#\d+/g, '')));
  // A closure's type may contain a qualified path, which the pattern above cannot remove.
  const comparable = [...decoded.keys()].filter((index) => !/\w<|::</.test(expected[index]!));
  expect(comparable.map((index) => readableName(decoded[index]!))).toEqual(comparable.map((index) => expected[index]));
  expect(comparable.length).toBeGreaterThan(symbols.length / 2);
});
