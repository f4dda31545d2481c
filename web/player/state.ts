import { batch, computed, signal } from '@preact/signals';
import type { Order } from '../../src/report/page/opening.ts';
import type { Figure } from '../../src/report/slides/figures.ts';
import {
  type Animation,
  type Cause,
  type Chapter,
  captionAfter,
  countUpTo,
  type ListedRow,
  type TimelineRow,
} from '../animation.ts';
import type { Branch, SteerRequest } from '../branch/steered.ts';
import { decisionsOf, withLastDetails } from './decisions.ts';

/** The current playback position, as a number of trace rows and a virtual time. */
export interface Moment {
  readonly timeUs: number;
  readonly row: number;
  /** The decision that the user has stepped to. One event can hold several. */
  readonly chapter?: Chapter | undefined;
  /** True if the user has asked for the next decision, and there was none. */
  readonly isLastStop?: boolean;
}

/** The times of the events that a lesson describes, or null to use the run's own chapters. */
export const lessonTimesUs = signal<readonly number[] | null>(null);
/** The actor that each of those events is about, by time. */
export const lessonSubjects = signal<ReadonlyMap<number, number>>(new Map());
export const animation = signal<Animation | null>(null);
/** Events after this time are hidden while a student predicts them. */
export const horizonUs = signal(Number.POSITIVE_INFINITY);
/** The time from which playback restarts after it has ended. */
export const beginUs = signal(0);
/**
 * The latest time to which the user can seek. This is the start of the hidden events or the end of the simulated part,
 * whichever is earlier.
 */
export const limitUs = computed(() => Math.min(horizonUs.value, animation.value?.untilUs ?? 0));
/** The run before the last change, for comparison. */
export const before = signal<Animation | null>(null);
export const order = signal<Order | null>(null);
/** True while the stage still shows the run of an earlier order. Its verdict says nothing about the new one. */
export const isOutdated = signal(false);
/** The run that best demonstrates the planted bug, if the page includes one. */
export const demonstration = signal<Order | null>(null);
/** True if the page is a report from which runs can be opened. */
export const hasReport = signal(false);
/** True if the page belongs to a site, whose home page is `index.html`. */
export const hasSite = signal(false);
export const problems = signal<readonly string[]>([]);
/** The fraction of the run that has been simulated, or null if no simulation is running. */
export const progress = signal<number | null>(null);
export const moment = signal<Moment>({ timeUs: 0, row: 0 });
/** The moment at which the run opened by itself. While the player is still there, the caption says how to use it. */
export const welcome = signal<Moment | null>(null);
export const isAtLastStop = computed(() => moment.value.isLastStop === true);
/** The branch on the stage, or null while the stage shows the recorded run. */
export const branch = signal<Branch | null>(null);
/** The user's action or choice of a bug, while the worker is playing it. */
export const pendingRequest = signal<SteerRequest | null>(null);
/** A branch with the moment at which the user left it, if any, or a run from edited logs that has no branch. */
type Replaced = { readonly request: SteerRequest; readonly moment?: Moment } | { readonly order: Order };

/** The user's work that new runs have replaced, oldest first. */
export const replacedBranches = signal<readonly Replaced[]>([]);
/** The branch that the address describes, until the stage shows it or another run. */
export const restoredBranch = signal<SteerRequest | null>(null);

/** Returns the replaced branches, once a new run has replaced what the stage shows or was about to show. */
export function withBranchReplaced(): typeof replacedBranches.value {
  const [shown, restored] = [branch.value, restoredBranch.value];
  if (shown !== null) return [...replacedBranches.value, { request: shown.request, moment: moment.peek() }];
  const isOvertaken = restored !== null && restored.order !== order.value;
  return isOvertaken ? [...replacedBranches.value, { request: restored }] : replacedBranches.value;
}

/** The parameters of a link that may describe a branch, until the run from which it begins is ready. */
export const linkedBranch = signal<URLSearchParams | null>(null);
export const playing = signal(false);
/** True during the short movement to the next decision. */
export const isGliding = signal(false);
/** The playback speed in virtual microseconds per second, or null for automatic speed. */
export const speed = signal<number | null>(null);
/** The time span that the diagram shows, in microseconds. */
export const zoomUs = signal(60_000);
/** True while the diagram shows the whole counterexample, until the user zooms. */
export const fitsCounterexample = signal(false);
/**
 * The times of the counterexample, which the diagram spaces evenly. The list is empty if the diagram's time axis is
 * linear.
 */
export const diagramStepsUs = computed<readonly number[]>(() => {
  if (!fitsCounterexample.value) return [];
  const times = counterexample.value.flatMap(({ timeUs, arrow }) => [timeUs, arrow?.sentUs ?? timeUs]);
  const violation = animation.value?.violations[0];
  const steps = [...new Set([...times, violation?.stalledUs ?? violation?.timeUs ?? 0])].sort((a, b) => a - b);
  const { timeUs } = moment.value;
  return steps.length > 1 && timeUs >= steps[0]! && timeUs <= steps.at(-1)! ? steps : [];
});
/** The time window that the diagram shows. More of the past is shown than of the future. */
export const diagramWindow = computed(() => {
  const steps = diagramStepsUs.value;
  if (steps.length > 0) return { fromUs: steps[0]!, toUs: steps.at(-1)! };
  const fromUs = moment.value.timeUs - zoomUs.value * 0.62;
  return { fromUs, toUs: fromUs + zoomUs.value };
});
export const node = signal<number | null>(null);
/** The step number of the event whose causes and effects are highlighted. */
export const picked = signal<number | null>(null);
/** The fault that is being dragged, and its new time. */
export const dragged = signal<{ readonly fault: number; readonly atUs: number } | null>(null);
export const details = signal<readonly TimelineRow[]>([]);
export const timeline = signal<readonly ListedRow[]>([]);
/** The steps that led to the first violation. */
export const counterexample = signal<readonly Cause[]>([]);
/** True if the page shows the details beside the stage. */
export const showsPanels = signal(false);
/** The tab of the side panel, or an empty string for the first one. */
export const tab = signal('');
/** The figures that are being previewed, or null. */
export const figures = signal<readonly Figure[] | null>(null);
export const dark = signal(false);
const landmarks = computed<readonly Chapter[]>(() => {
  const isLesson = lessonTimesUs.value !== null;
  return (
    animation.value?.chapters.filter(({ weight, timeUs, tone }) => {
      // Lessons also show minor events, except for protocol-specific coverage marks.
      return (weight > 1 || (isLesson && tone !== 'accent')) && timeUs <= horizonUs.value;
    }) ?? []
  );
});
const landmarkTimes = computed(() => landmarks.value.map(({ timeUs }) => timeUs));
/** The moments at which a key press stops. */
export const decisions = computed(() => {
  const shown = animation.value;
  if (shown === null) return [];
  // A lesson tells only a part of its run, and a partial recording does not know its last main decision.
  const isToldToEnd = lessonTimesUs.value === null && progress.value === null;
  return decisionsOf(shown, isToldToEnd ? withLastDetails(shown, landmarks.value) : landmarks.value);
});

/** The most recent key moment (chapter) at the current playback time. */
export const chapter = computed<Chapter | null>(() => {
  const { timeUs, row, chapter: chosen } = moment.value;
  if (chosen !== undefined) return chosen;
  let count = countUpTo(landmarkTimes.value, timeUs);
  while (count > 0 && landmarks.value[count - 1]!.row > row) count -= 1;
  const latest = captionAfter(landmarks.value, count);
  const linked = linkedChapter(timeUs);
  if (linked !== null && linked.weight >= (latest?.weight ?? 0)) return linked;
  // A later step replaces an earlier one even if it is a detail, because the picture has moved on.
  const step = latest?.kind === 'step' ? normalSteps.value.findLast((each) => each.row <= row) : undefined;
  return step !== undefined && step.timeUs > latest!.timeUs && !landmarks.value.includes(step) ? step : latest;
});
/** The chapter that the stage tells and marks. A page that has just opened describes the cluster instead. */
export const toldChapter = computed(() => (moment.value === welcome.value ? null : chapter.value));
const normalSteps = computed(() => animation.value?.chapters.filter(({ kind }) => kind === 'step') ?? []);

/** Several nodes can act at the same instant. Returns the caption of the node that the lesson's text is about. */
function linkedChapter(timeUs: number): Chapter | null {
  const subject = lessonTimesUs.value === null ? undefined : lessonSubjects.value.get(timeUs);
  if (subject === undefined) return null;
  const own = landmarks.value.filter((each) => each.timeUs === timeUs && each.nodes.includes(subject));
  return captionAfter(own, own.length);
}

export function goTo(timeUs: number): void {
  const shown = animation.value;
  if (shown === null) return;
  const at = Math.min(limitUs.value, Math.max(0, timeUs));
  moment.value = { timeUs: at, row: countUpTo(shown.time, at) };
}

export function togglePanels(): void {
  showsPanels.value = !showsPanels.value;
}

/** Pauses at a given time. */
export function show(timeUs: number): void {
  playing.value = false;
  goTo(timeUs);
}

/** Seeks to the end of an event. Several events may share one microsecond. */
export function goToStep(step: number): void {
  const { steps, time } = animation.value!;
  const row = steps[Math.min(steps.length - 1, Math.max(0, step))]!;
  if ((time[row - 1] ?? 0) > limitUs.value) return;
  batch(() => {
    playing.value = false;
    moment.value = { row, timeUs: time[row - 1] ?? 0 };
  });
}

export function stepOf(row: number): number {
  return countUpTo(animation.value!.steps, row) - 1;
}

/** The duration of slow motion after and before a key moment, as a multiple of the message latency. */
const AFTER = 3;
const BEFORE = 2;

/**
 * Returns the playback speed in virtual microseconds per second. Near a key moment, playback is slow enough for the
 * user to follow individual messages. Playing the gap between two key moments takes about one second, regardless of the
 * gap's length.
 */
export function paceAt(timeUs: number): number {
  if (speed.value !== null) return speed.value;
  const { latencyUs, endUs } = animation.value!;
  const times = lessonTimesUs.value ?? landmarkTimes.value;
  const index = countUpTo(times, timeUs);
  const before = times[index - 1] ?? 0;
  const next = times[index] ?? endUs;
  // Every event that a lesson describes must be visible, even if it is very brief.
  const seen = lessonTimesUs.value === null ? Number.POSITIVE_INFINITY : Math.max(latencyUs / 6, (next - before) / 1.3);
  const slow = Math.min(latencyUs * 3, seen);
  const [from, to] = [before + AFTER * latencyUs, next - BEFORE * latencyUs];
  if (to <= from || timeUs <= from || timeUs >= to) return slow;
  // Ease in and out to avoid abrupt changes of speed.
  const share = (timeUs - from) / (to - from);
  const hill = Math.sin(Math.PI * Math.min(0.96, Math.max(0.04, share)));
  return Math.max(slow, Math.min(3_000_000, ((to - from) / 0.9) * hill * 1.9));
}

/**
 * Returns a time from which a run is worth playing, shortly before the first fault. If there is a violation, playback
 * starts at the election that precedes it.
 */
export function opening({ violations, faults, chapters, latencyUs }: Animation): number {
  const broken = violations[0]?.timeUs;
  const election = chapters.findLast(({ timeUs, kind }) => kind === 'election' && timeUs <= (broken ?? -1))?.timeUs;
  const first = election ?? broken ?? faults[0]?.startUs ?? 0;
  return Math.max(0, first - 4 * latencyUs);
}
