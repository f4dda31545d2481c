import type { TraceLaw } from '../law.ts';
import { clockLaws } from './clocks.ts';
import { copyLaws } from './copies.ts';
import { delayLaws } from './delays.ts';
import { diskLaws } from './disks.ts';
import { injectionLaws } from './injection.ts';
import { lossLaws } from './losses.ts';
import { orderLaws } from './order.ts';
import { processLaws } from './processes.ts';
import { resetLaws } from './resets.ts';
import { sendLaws } from './sends.ts';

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
