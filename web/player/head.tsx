import { computed } from '@preact/signals';
import { returnToReport } from '../report/place.ts';
import { span } from '../words.ts';
import { HomeLink } from './home-link.tsx';
import { Icon } from './icon.tsx';
import { demonstrate } from './simulator.ts';
import * as state from './state.ts';
import { presenting } from './viewport.ts';

const { animation } = state;

/** The description and the verdict give away the ending, so they wait for it, or for a user who opens the details. */
const isOver = computed(() => {
  if (animation.value === null || state.showsPanels.value) return true;
  if (state.isAtLastStop.value && state.branch.value === null) return true;
  const { violations, endUs, verdict, missed } = animation.value;
  // A missed bound concerns the whole run, and has no ending to give away.
  const missesBound = violations.length === 0 && (verdict === 'fail' || missed !== undefined);
  if (missesBound && state.branch.value === null) return true;
  const endingUs = violations[0]?.timeUs ?? (state.branch.value === null ? endUs : Number.POSITIVE_INFINITY);
  return state.moment.value.timeUs >= endingUs;
});

export function Head() {
  const shown = animation.value!;
  const { title, about, bugs, bug } = shown;
  const plantedBug = bugs.find(({ name }) => name === bug);
  return (
    <header>
      {state.hasReport.value && (
        <button type="button" onClick={returnToReport}>
          ‹ report
        </button>
      )}
      {state.hasSite.value && presenting.value && <HomeLink />}
      <h1>{title}</h1>
      <RunName />
      <p class="about">
        {isOver.value && (plantedBug === undefined ? about : <b class="bad">With a planted bug: {plantedBug.about}</b>)}
      </p>
      {isOver.value && (
        <>
          <Demonstration />
          <Reason />
          <Verdict />
        </>
      )}
      <button
        type="button"
        class="quiet"
        aria-label="Toggle dark mode"
        onClick={() => {
          state.dark.value = !state.dark.value;
        }}
      >
        <Icon path="M6 2a6 6 0 1 0 8 8 5 5 0 0 1-8-8z" />
      </button>
    </header>
  );
}

/** Names the variant and the seed. A saved schedule and a trace file have no seed. */
function RunName() {
  const { variant, seed, hash } = animation.value!;
  const { schedule, recording } = state.order.value ?? {};
  const hasSeed = schedule === undefined && (recording === undefined || hash !== '');
  const parts = [variant, hasSeed && `seed ${seed}`].filter(Boolean);
  return parts.length === 0 ? null : <span class="run-name">{parts.join(' · ')}</span>;
}

/**
 * Shows the main reason for the verdict, unless that reason is a violation, which the trace already shows. The tooltip
 * lists all reasons.
 */
function Reason() {
  const { verdict, reasons, violations } = animation.value!;
  if (state.isOutdated.value || reasons.length === 0 || (verdict === 'fail' && violations.length > 0)) return null;
  return (
    <span class="reason" title={reasons.join('\n')}>
      {reasons[0]!.replace(/\b(?:faults|nemesis)\[\d+\] \(/g, 'the fault (')}
    </span>
  );
}

/** Shows the verdict. If there is a violation, clicking the verdict jumps to it. */
function Verdict() {
  const { verdict, violations, untilUs } = animation.value!;
  if (verdict === null || state.isOutdated.value) {
    return (
      <span class="verdict">{state.progress.value === null ? `stopped at ${span(untilUs)}` : 'not checked yet'}</span>
    );
  }
  const isSchedule = state.branch.value !== null || state.order.value?.schedule !== undefined;
  const holds = isSchedule ? '✔ safety holds' : '✔ holds';
  const word = {
    pass: violations.length > 0 ? '✔ violated, as expected' : holds,
    fail: '✖ violated',
    inconclusive: '◌ inconclusive',
  };
  const [first] = violations;
  if (first === undefined) return <span class={`verdict ${verdict}`}>{word[verdict]}</span>;
  return (
    <button
      type="button"
      class={`verdict ${verdict}`}
      title="Jump to the violation (v)"
      onClick={() => state.show(first.timeUs)}
    >
      {word[verdict]}
    </button>
  );
}

/** Links from a run in which a planted bug was caught to a run that demonstrates its impact. */
function Demonstration() {
  const order = state.demonstration.value;
  const asked = state.order.value!;
  if (order === null || asked.bug !== order.bug || asked.text === order.text) return null;
  return (
    <button type="button" class="see" onClick={() => demonstrate(order)}>
      See the bug's impact ›
    </button>
  );
}
