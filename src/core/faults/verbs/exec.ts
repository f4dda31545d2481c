import { defineFault } from '../definition.ts';

export const exec = defineFault({
  verb: 'exec',
  noun: 'command',
  preposition: 'on',
  about:
    'Runs a command beside a native program, with its files and environment variables. The output goes to the log of the node. ' +
    'An exit code other than 0 fails the seed.',
  example: "{ at: 2s, exec: leader, run: 'patronictl switchover --force' }",
  subject: 'target',
  modifiers: {
    run: { kind: 'special', special: 'command', about: 'the command; a text runs in `sh -ec`', default: null },
  },
  needs: 'one',
  momentary: true,
  mayDisrupt: true,
  isLasting: () => true,
  noWorseThan: () => null,
  start(simulation, { nodes, entry }) {
    for (const node of nodes) simulation.runCommand(node, entry.modifiers.run!);
  },
});
