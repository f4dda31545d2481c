import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { abstractOf, type Lesson } from '../../src/tools/lessons/lesson.ts';
import { isBusy } from '../branch/branch.ts';
import { HomeLink } from '../player/home-link.tsx';
import { hasSite, progress } from '../player/state.ts';
import { answersTo } from './answers.ts';
import { at, begin, beginnings, leave, lesson, show, step } from './course.ts';
import { LessonText } from './lesson.tsx';
import { PuzzleRun } from './puzzle.tsx';
import { Run } from './run.tsx';

/** What was wrong with the address, and the address of what is shown instead. */
const linkProblem = signal<{ readonly text: string; readonly shown: string } | null>(null);

/** The URL fragment names the lesson and step (`#who-leads/2`), so that links, reloads and the back button work. */
function addressOfScreen(): string {
  return lesson.value === null ? '#' : `#${encodeURIComponent(lesson.value.name)}/${at.value + 1}`;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function fromAddress(lessons: readonly Lesson[]): void {
  const [name = '', number = ''] = location.hash.slice(1).split('/').map(decoded);
  const named = lessons.find((each) => each.name === name);
  const chosen = named ?? (lessons.length === 1 ? lessons[0]! : null);
  const found = named?.steps.findIndex((_, index) => String(index + 1) === number) ?? -1;
  const index = Math.max(0, found);
  if (chosen === null) leave();
  else if (lesson.value !== chosen) begin(chosen, index);
  else if (at.value !== index) show(index);
  let text: string | null = null;
  if (named === undefined && name !== '') text = `This page has no lesson '${name}'.`;
  else if (named !== undefined && found < 0 && number !== '')
    text = `This lesson has no step '${number}', so step 1 is shown.`;
  linkProblem.value = text === null ? null : { text, shown: addressOfScreen() };
  history.replaceState(null, '', addressOfScreen());
}

function LinkProblem() {
  const problem = linkProblem.value;
  if (problem?.shown !== addressOfScreen()) return null;
  return (
    <p class="mark inconclusive" role="alert">
      {problem.text}
    </p>
  );
}

interface Course {
  readonly lessons: readonly Lesson[];
  readonly title: string | undefined;
}

export function Lessons({ lessons, title }: Course) {
  // A later effect would first show the list of lessons, although the address names one.
  useLayoutEffect(() => {
    const follow = () => fromAddress(lessons);
    follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, [lessons]);
  const taken = lesson.value;
  const index = at.value;
  useLayoutEffect(() => {
    document.title = taken?.title ?? title ?? 'Lessons';
    // Each step is an entry of the browser's history. A step that the address has opened already has one.
    if (taken !== null && location.hash !== addressOfScreen()) history.pushState(null, '', addressOfScreen());
  }, [taken, index, title]);
  if (taken === null) return <List lessons={lessons} title={title} />;
  const { puzzle } = step();
  const onLeave = () => {
    location.hash = '';
  };
  return (
    <main class="lesson" aria-busy={progress.value !== null || isBusy.value}>
      <LessonText key={beginnings.value} onLeave={lessons.length > 1 ? onLeave : null}>
        <LinkProblem />
      </LessonText>
      {puzzle === null ? <Run /> : <PuzzleRun key={index} puzzle={puzzle} />}
    </main>
  );
}

function List({ lessons, title: course = 'How distributed systems fail' }: Course) {
  return (
    <main class="lessons" aria-busy="false">
      {hasSite.value && <HomeLink />}
      <h1>{course}</h1>
      <p>Each lesson pauses a run just before a decisive event. Predict what happens next, then watch the result.</p>
      <LinkProblem />
      <ol>
        {lessons.map((each) => {
          const { name, title, steps } = each;
          const done = Object.keys(answersTo(each)).length;
          return (
            <li key={name}>
              <a href={`#${encodeURIComponent(name)}`}>
                <strong>{title}</strong>
                <span>{abstractOf(each)}</span>
                <small>
                  {done === 0
                    ? `${steps.length} steps`
                    : done >= steps.length
                      ? '✔ done'
                      : `${done} of ${steps.length}`}
                </small>
              </a>
            </li>
          );
        })}
      </ol>
    </main>
  );
}
