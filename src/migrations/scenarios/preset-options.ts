import { edited, fieldsOf } from './fields.js';
import type { ScenarioStep } from './step.js';

type Options = Readonly<Record<string, string>>;

/** Each step lists the options that a preset began to set, with the protocol's defaults, which applied before. */
export const presetOptions: readonly ScenarioStep[] = [
  keeping('0.8.0', { etcd: { quorumTimeout: 'null' } }),
  keeping('0.9.0', {
    etcd: { catchUpRounds: '10' },
    consul: { heartbeatsWaitForDisk: 'true' },
    patroni: { heartbeatsWaitForDisk: 'true', disconnectAfter: 'null', demotedRetry: 'null', waitForInSync: 'false' },
  }),
  keeping('1.1.0', { etcd: { handOver: 'true' }, consul: { handOver: 'true' } }),
  keeping('1.3.0', { patroni: { leaderLock: 'false' } }),
];

function keeping(changedIn: string, byPreset: Readonly<Record<string, Options>>): ScenarioStep {
  return {
    changedIn,
    apply(scenario) {
      const inFiles = fieldsOf(scenario).filter(({ place }) => place === 'file' || place === 'base');
      return edited(scenario, ({ path, data }) => {
        const section = path === 'protocol' ? (data as { readonly preset?: string } | null) : null;
        if (section?.preset === undefined) return undefined;
        const isWritten = (name: string) => name in section || inFiles.some((each) => each.path === `protocol.${name}`);
        const options = Object.entries(byPreset[section.preset] ?? {});
        return { add: Object.fromEntries(options.filter(([name]) => !isWritten(name))) };
      });
    },
  };
}
