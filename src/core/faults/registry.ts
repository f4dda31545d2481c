import type { FaultDefinition } from './definition.js';
import { backup, restore } from './verbs/backup.js';
import { byzantine } from './verbs/byzantine.js';
import { clock } from './verbs/clock.js';
import { crash, restart } from './verbs/crash.js';
import { block, isolate, partition } from './verbs/cuts.js';
import { deploy } from './verbs/deploy.js';
import { disk } from './verbs/disk.js';
import { exec } from './verbs/exec.js';
import { flood } from './verbs/flood.js';
import { heal } from './verbs/heal.js';
import { link } from './verbs/link.js';
import { message } from './verbs/message.js';
import { pause } from './verbs/pause.js';
import { reconfigure } from './verbs/reconfigure.js';
import { slow } from './verbs/slow.js';
import { kill, stop } from './verbs/terminate.js';

/** All faults, in the order in which the reference lists them. */
export const faults: readonly FaultDefinition[] = [
  crash,
  restart,
  kill,
  stop,
  pause,
  slow,
  clock,
  disk,
  backup,
  restore,
  flood,
  byzantine,
  partition,
  isolate,
  block,
  link,
  reconfigure,
  deploy,
  exec,
  message,
  heal,
];
