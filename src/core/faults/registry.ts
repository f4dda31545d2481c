import type { FaultDefinition } from './definition.ts';
import { backup, restore } from './verbs/backup.ts';
import { byzantine } from './verbs/byzantine.ts';
import { clock } from './verbs/clock.ts';
import { crash, restart } from './verbs/crash.ts';
import { block, isolate, partition } from './verbs/cuts.ts';
import { deploy } from './verbs/deploy.ts';
import { disk } from './verbs/disk.ts';
import { exec } from './verbs/exec.ts';
import { flood } from './verbs/flood.ts';
import { heal } from './verbs/heal.ts';
import { link } from './verbs/link.ts';
import { message } from './verbs/message.ts';
import { pause } from './verbs/pause.ts';
import { reconfigure } from './verbs/reconfigure.ts';
import { slow } from './verbs/slow.ts';
import { kill, stop } from './verbs/terminate.ts';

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
