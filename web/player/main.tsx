import { render } from 'preact';
import type { Opening, RunOpening } from '../../src/report/page/opening.js';
import type { Lesson } from '../../src/tools/lessons/lesson.js';
import { forgetBranch } from '../branch/branch.js';
import { keepUndo, pauseUndo } from '../branch/kept-undo.js';
import { change as editLogs } from '../editor/draft.js';
import { linkedDraft } from '../editor/linked-draft.js';
import { Histories } from '../histories/histories.js';
import { Lessons } from '../lesson/lessons.js';
import { ComparisonReport } from '../report/comparison.js';
import { HuntReport } from '../report/hunt.js';
import { findEarlierWork, keepLeftWork } from '../report/left-work.js';
import { Report } from '../report/report.js';
import { keepAddress } from './address.js';
import { begin } from './begin.js';
import { type Entry, followEntries } from './entries.js';
import { linkedRun } from './linked-run.js';
import { Player } from './player.js';
import { close, open } from './simulator.js';
import * as state from './state.js';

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
