import { render } from 'preact';
import type { Opening, RunOpening } from '../../src/report/page/opening.ts';
import type { Lesson } from '../../src/tools/lessons/lesson.ts';
import { forgetBranch } from '../branch/branch.ts';
import { keepUndo, pauseUndo } from '../branch/kept-undo.ts';
import { change as editLogs } from '../editor/draft.ts';
import { linkedDraft } from '../editor/linked-draft.ts';
import { Histories } from '../histories/histories.tsx';
import { Lessons } from '../lesson/lessons.tsx';
import { ComparisonReport } from '../report/comparison.tsx';
import { HuntReport } from '../report/hunt.tsx';
import { findEarlierWork, keepLeftWork } from '../report/left-work.ts';
import { Report } from '../report/report.tsx';
import { keepAddress } from './address.ts';
import { begin } from './begin.ts';
import { type Entry, followEntries } from './entries.ts';
import { linkedRun } from './linked-run.ts';
import { Player } from './player.tsx';
import { close, open } from './simulator.ts';
import * as state from './state.ts';

begin();

const opening: Opening<Lesson> = JSON.parse(document.getElementById('opening')!.textContent!);

/** Shows the report until the user selects one of its runs. */
function Page() {
  if ('lessons' in opening) return <Lessons lessons={opening.lessons} title={opening.title} />;
  if ('comparison' in opening) return <ComparisonReport comparison={opening.comparison} />;
  if ('histories' in opening) return <Histories histories={opening.histories} />;
  if ('order' in opening || state.order.value !== null) return <Player />;
  return 'hunt' in opening ? <HuntReport hunt={opening.hunt} /> : <Report sweep={opening.sweep} />;
}

let leaveAddress = () => {};
let run: RunOpening | null = null;

function followLink(left?: Entry): void {
  leaveAddress();
  pauseUndo();
  if (state.hasReport.value) {
    if (left !== undefined && run !== null) keepLeftWork(left, run.order);
    findEarlierWork();
    close();
    forgetBranch();
  }
  run = linkedRun(opening);
  editLogs(run === null ? null : linkedDraft());
  if (run === null) return;
  open(run);
  keepUndo();
  leaveAddress = keepAddress('order' in opening ? opening.order : null);
}

state.hasSite.value = 'lessons' in opening && opening.hasSite === true;
state.hasReport.value = 'sweep' in opening || 'hunt' in opening;
if ('order' in opening || state.hasReport.value) followEntries(followLink);
render(<Page />, document.getElementById('app')!);
