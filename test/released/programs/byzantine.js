// byzantine.js
import { defineProtocol } from 'splitbrain';
import echo from './echo.js';

export default defineProtocol({
  ...echo,
  lies: { lie: (message) => ({ ...message, round: 0 }) },
  survives: ['byzantine'],
});
