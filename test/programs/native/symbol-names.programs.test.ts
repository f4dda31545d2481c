import { execFileSync, spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { readableName } from '../../../src/programs/native/node/inspection/symbol-names.js';

it.each([
  ['_ZN5mongo4repl15OplogWriterImpl4_runEv', 'mongo::repl::OplogWriterImpl::_run'],
  ['_ZN26_$LT$T$u20$as$u20$a..B$GT$4sync17h0123456789abcdefE', '<T as a::B>::sync'],
  ['_ZN5store3log6append17h0123456789abcdefE', 'store::log::append'],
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
  expect(decoded.map(readableName).join('\n')).toBe(expected);
  expect(decoded.length).toBeGreaterThanOrEqual(symbols.length / 4);
});
