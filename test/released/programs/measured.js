// measured.js
import { defineMetrics, defineProtocol } from 'splitbrain';
import echo from './echo.js';

const rounds = defineMetrics({ 'round-time': { unit: 'ms', about: 'The duration of a round.' } }, ({ world }) => {
  const startedAt = new Map();
  const times = [];
  return {
    onEchoCompleted(node) {
      times.push(world.now() - (startedAt.get(node) ?? 0));
      startedAt.set(node, world.now());
    },
    samples: () => ({ 'round-time': times }),
  };
});

export default defineProtocol({ ...echo, metrics: [rounds] });
