import { BaseSequencer, type Reporter, type TestSpecification } from 'vitest/node';

/** Files that compile programs, install packages or run long sweeps. Update the list from the times that CI prints. */
const SLOW = [
  'test/programs/native/systems.programs.test.ts',
  'test/programs/wasm/real-servers.programs.test.ts',
  'test/programs/native/native.programs.test.ts',
  'test/programs/wasm/servers.programs.test.ts',
  'test/docs/async.programs.test.ts',
  'test/platform/labs/labs.isolated.long.test.ts',
  'test/platform/labs/grade.isolated.long.test.ts',
  'test/programs/wasm/hashicorp-raft.programs.test.ts',
  'test/programs/wasm/host.programs.test.ts',
  'test/docs/maelstrom.programs.test.ts',
  'test/released/released.long.test.ts',
  'test/conformance/planted-bugs.long.test.ts',
  'test/conformance/other.long.test.ts',
  'test/conformance/core.test.ts',
];

/** Starts the slow files first, so that no core is idle at the end. In a fresh clone, Vitest sorts by file size. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const slow = SLOW.flatMap((path) => sorted.filter(({ moduleId }) => moduleId.endsWith(`/${path}`)));
    return [...slow, ...sorted.filter((file) => !slow.includes(file))];
  }
}

/** Prints the time of each file's tests and hooks. `.ci/run` collects these lines from all its stages. */
export const fileTimes: Reporter = {
  onTestRunEnd(modules) {
    const lines = modules
      .map((module) => ({ file: module.relativeModuleId, seconds: module.diagnostic().duration / 1000 }))
      .sort((a, b) => b.seconds - a.seconds)
      .slice(0, 20)
      .map(({ file, seconds }) => `slow ${seconds.toFixed(1).padStart(7)} s  ${file}`);
    console.log(`\n${lines.join('\n')}`);
  },
};
