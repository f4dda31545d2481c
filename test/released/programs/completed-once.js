// completed-once.js
export const completedOnce = {
  name: 'completed-once',
  about: 'Each node completes every round exactly once, in order.',
  source: 'completed-once.js',
  create({ world, violate }) {
    const last = new Map();
    return {
      onEchoCompleted(node, { round }) {
        const previous = last.get(node) ?? 0;
        if (round !== previous + 1) violate([node], `${world.nameOf(node)} completed round ${round} after round ${previous}.`);
        last.set(node, round);
      },
    };
  },
};
