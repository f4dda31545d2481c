// pictured.js
import { defineProtocol } from 'splitbrain';
import echo from './echo.js';

export default defineProtocol({
  ...echo,
  picture: {
    timers: ['Retry'],
    message: ({ type, round }) => ({ text: `${type} ${round}`, colour: round }),
    cluster: () => ({
      draw: (nodes) => ({ headline: { text: `${nodes.filter(({ state }) => state === 'up').length} nodes up` } }),
    }),
  },
});
