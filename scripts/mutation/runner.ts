// A Vitest runner that runs tests on request, so that the source is loaded and optimised only once.
import { on } from 'node:events';
import { resolve } from 'node:path';
import { type RunnerTask, TestRunner, vi } from 'vitest';
import { startTests } from 'vitest/internal/browser';
import { CHANNEL, cpuSeconds, type Request, type Response, type TestResult } from './messages.ts';
import { MutantSwitch } from './switch.ts';

class RequestRunner extends TestRunner {
  private readonly request: Request;
  private readonly mutantSwitch: MutantSwitch;
  private readonly tests: TestResult[] = [];
  private readonly reached: string[] = [];
  private testStart = 0;

  constructor(server: TestRunner, request: Request) {
    super(server.config);
    this.importFile = server.importFile.bind(server);
    this.trace = server.trace;
    this.request = request;
    this.mutantSwitch = new MutantSwitch(request.mutant);
  }

  async run(): Promise<Response> {
    Object.assign(globalThis, { mutantSwitch: this.mutantSwitch });
    // Tests and their helpers may have cached the results of another mutant.
    vi.resetModules();
    const start = cpuSeconds();
    const [file] = await startTests([resolve(this.request.file)], this);
    const hasPassed = file!.result?.state !== 'fail';
    return { hasPassed, seconds: cpuSeconds() - start, tests: this.tests, reached: this.reached };
  }

  override async onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (this.request.tests?.includes(test.id) === false) test.mode = 'skip';
    await super.onBeforeRunTask(test);
    this.reached.push(...this.mutantSwitch.takeReached());
    this.testStart = cpuSeconds();
  }

  override onAfterRunTask(test: RunnerTask): void {
    super.onAfterRunTask(test);
    const hasPassed = test.result?.state !== 'fail';
    const seconds = cpuSeconds() - this.testStart;
    this.tests.push({ id: test.id, name: test.name, hasPassed, seconds, reached: this.mutantSwitch.takeReached() });
    if (!hasPassed && this.request.tests !== undefined) this.cancel('test-failure');
  }
}

export default class Server extends TestRunner {
  /** Never returns, so Vitest runs no test of its own accord. */
  async onBeforeCollect(): Promise<void> {
    const channel = new BroadcastChannel(CHANNEL);
    channel.postMessage('ready');
    for await (const [{ data }] of on(channel as unknown as EventTarget, 'message')) {
      channel.postMessage(await new RequestRunner(this, data).run());
    }
  }
}
