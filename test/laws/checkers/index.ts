import type { TraceLaw } from '../law.js';
import { clockLaws } from './clocks.js';
import { copyLaws } from './copies.js';
import { delayLaws } from './delays.js';
import { diskLaws } from './disks.js';
import { injectionLaws } from './injection.js';
import { lossLaws } from './losses.js';
import { orderLaws } from './order.js';
import { processLaws } from './processes.js';
import { resetLaws } from './resets.js';
import { sendLaws } from './sends.js';

export const traceLaws: readonly TraceLaw[] = [
  ...injectionLaws,
  ...delayLaws,
  ...lossLaws,
  ...copyLaws,
  ...orderLaws,
  ...resetLaws,
  ...processLaws,
  ...sendLaws,
  ...clockLaws,
  ...diskLaws,
];
