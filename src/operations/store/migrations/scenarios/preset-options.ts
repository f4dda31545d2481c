import { edited, fieldsOf, withDefault } from './fields.ts';
import type { ScenarioStep, StoredScenario } from './step.ts';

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
  keeping('2.0.0', {
    etcd: { leaderSync: 'first', earlyElection: 'false' },
    consul: { quorumCheck: 'periodic', quorumTimeout: 'null' },
    zookeeper: { electionBackoff: 'null', closeOnStepDown: 'false', leaderWaitsForDisk: 'true' },
    patroni: { failsafe: 'false', disconnectAfter: '60s' },
  }),
  { changedIn: '2.0.0', apply: keepingThreeNodes },
];

/** The members that a configuration listed did not set the size of the cluster. */
function keepingThreeNodes(scenario: StoredScenario): StoredScenario {
  const paths = fieldsOf(scenario).map(({ path }) => path);
  const ofFiles = scenario.files?.configs.flatMap(({ values }) => Object.keys(values)) ?? [];
  const keys = [...ofFiles, ...paths.map((path) => path.replace(/^protocol\.(config\.)?/, ''))];
  const listsMembers = keys.some((key) => /^(initial-cluster|server\..*|bootstrap_expect)$/.test(key));
  return listsMembers && paths.includes('protocol.preset') ? withDefault(scenario, 'nodes', '3') : scenario;
}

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
