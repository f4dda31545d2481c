import { Fragment, type RenderableProps } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Option } from '../../src/tools/lessons/lesson.ts';
import { HomeLink } from '../player/home-link.tsx';
import { arrive } from '../player/playback.ts';
import { hasSite } from '../player/state.ts';
import { Preformatted } from '../preformatted.tsx';
import { answer, answers, at, back, forward, lesson, restartLesson, revealed, show, step } from './course.ts';
import { ExerciseTask } from './exercise.tsx';
import { Prose, wordsOf } from './prose.tsx';
import { PuzzleTask } from './puzzle.tsx';

/** A presentation remote sends PageDown and PageUp. */
function onRemote(event: KeyboardEvent): void {
  const move = { PageDown: forward, PageUp: back }[event.key];
  if (move === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  // The player would otherwise jump to its next key moment.
  event.stopPropagation();
  move();
}

/** Shows the text of a lesson, one step at a time. */
export function LessonText({ onLeave, children }: RenderableProps<{ readonly onLeave: (() => void) | null }>) {
  const { title, introduction, steps, runs } = lesson.value!;
  const { title: name, before, after, question, exercise, puzzle, run } = step();
  const heading = useRef<HTMLHeadingElement>(null);
  const explanation = useRef<HTMLDivElement>(null);
  const index = at.value;
  const isOpen = revealed.value.has(index);
  const isLast = index === steps.length - 1;
  const change = run === null || exercise !== null ? null : runs[run]!.change;
  useEffect(() => {
    document.addEventListener('keydown', onRemote);
    return () => document.removeEventListener('keydown', onRemote);
  }, []);
  // Move the focus so that screen readers announce the new step.
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    document.querySelector('article')?.scrollTo(0, 0);
    scrollTo(0, 0);
  }, [index]);
  useEffect(() => {
    // The explanation may be off-screen, so scroll to it.
    if (!isOpen) return;
    // On a phone, the result has priority over the end of the explanation.
    const result = innerWidth <= 900 ? document.querySelector('.options, article .mark.pass') : null;
    if (result !== null) result.scrollIntoView({ block: 'start' });
    else (document.querySelector('article > .go') ?? explanation.current)?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  return (
    <article>
      <nav aria-label="Steps">
        {onLeave !== null && (
          <button type="button" class="leave" onClick={onLeave}>
            ‹ Lessons
          </button>
        )}
        {onLeave === null && hasSite.value && <HomeLink />}
        {steps.map((each, place) => (
          <button
            key={each.title}
            type="button"
            class={`bar ${place === index ? 'on' : revealed.value.has(place) ? 'done' : ''}`}
            aria-label={`Step ${place + 1}: ${each.title}`}
            aria-current={place === index ? 'step' : undefined}
            onClick={() => show(place)}
          />
        ))}
      </nav>
      {children}
      <h1 class={index === 0 ? '' : 'small'}>{title}</h1>
      {index === 0 && <Prose blocks={introduction} />}
      <h2 ref={heading} tabIndex={-1}>
        {name}
      </h2>
      {change !== null && (
        <div class="change">
          The same run, with
          <Preformatted>{change}</Preformatted>
        </div>
      )}
      <Prose blocks={before} />
      {question !== null && <Question key={index} options={question} />}
      {exercise !== null && <ExerciseTask key={index} exercise={exercise} />}
      {puzzle !== null && <PuzzleTask key={index} puzzle={puzzle} />}
      <div ref={explanation} class="explanation" aria-live="polite">
        {isOpen && <Prose blocks={after} />}
      </div>
      {isOpen && !isLast && (
        <button type="button" class="go" onClick={() => show(index + 1)}>
          Next
        </button>
      )}
      {isOpen && isLast && onLeave !== null && (
        <button type="button" class="go" onClick={onLeave}>
          More lessons
        </button>
      )}
      {run !== null && exercise === null && isOpen && (
        <details>
          <summary>The scenario</summary>
          <Preformatted>{runs[run]!.text}</Preformatted>
        </details>
      )}
      {revealed.value.size > 0 && (
        <button
          type="button"
          class="restart"
          onClick={() => confirm('Delete your answers to this lesson?') && restartLesson()}
        >
          Start the lesson again
        </button>
      )}
    </article>
  );
}

function Question({ options }: { readonly options: readonly Option[] }) {
  const choice = answers.value[at.value];
  const isRevealed = revealed.value.has(at.value);
  return (
    <section class="options" aria-label="Your answer">
      {options.map(({ parts, isRight, feedback }, index) => {
        const look = isRevealed && isRight ? 'right' : choice !== index ? '' : isRevealed ? 'wrong' : 'chosen';
        return (
          <Fragment key={index}>
            <button
              type="button"
              class={look}
              aria-disabled={choice !== undefined || isRevealed}
              onClick={() => choice === undefined && !isRevealed && answer(index)}
            >
              {look === 'right' && <i>✔</i>}
              {look === 'wrong' && <i>✖</i>}
              <span>{parts.map(wordsOf)}</span>
              {choice === index && <small>{isRevealed && isRight ? 'correct' : 'your answer'}</small>}
            </button>
            {isRevealed && choice === index && <Prose blocks={feedback} />}
          </Fragment>
        );
      })}
      {choice !== undefined && !isRevealed && (
        <p class="watch" role="status">
          Watch the run.{' '}
          <button type="button" onClick={arrive}>
            Skip
          </button>
        </p>
      )}
    </section>
  );
}
