import { useSignal } from '@preact/signals';
import { Fragment } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { type Exercise, type Option, solved } from '../../src/features/lessons/lesson.js';
import { arrive } from '../player/playback.js';
import { examine } from '../player/simulator.js';
import * as state from '../player/state.js';
import { Preformatted } from '../preformatted.js';
import {
  answer,
  answers,
  at,
  back,
  forward,
  lesson,
  ownProtocol,
  revealed,
  show,
  showSeed,
  solve,
  step,
} from './course.js';
import { Prose, wordsOf } from './prose.js';
import { PuzzleTask } from './puzzle.js';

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
export function LessonText({ onLeave }: { readonly onLeave: (() => void) | null }) {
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
    if (innerWidth <= 900 && question !== null) document.querySelector('.options')?.scrollIntoView({ block: 'start' });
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
      {exercise !== null && <Task key={index} exercise={exercise} />}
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

function Task({ exercise }: { readonly exercise: Exercise }) {
  const kept = answers.value[at.value];
  const value = useSignal(typeof kept === 'string' ? kept : exercise.value);
  const tried = useSignal<string | null>(null);
  const mark = state.mark.value;
  // Show progress only while an attempt is being checked. The run next to the exercise uses the same progress signal,
  // and must not block a new attempt.
  const share = tried.value === null || mark !== null ? null : state.progress.value;
  const problems = state.problems.value;
  const text = solved(exercise, value.value);
  useEffect(() => {
    if (mark?.isSolved !== true || tried.value === null) return;
    solve(tried.value);
    showSeed(solved(exercise, tried.value));
  }, [mark]);
  return (
    <form
      class="exercise"
      onSubmit={(event) => {
        event.preventDefault();
        tried.value = value.value;
        examine({ text }, ownProtocol());
      }}
    >
      <label>
        <code>{exercise.head.trim()}</code>
        <input
          value={value.value}
          spellcheck={false}
          autocapitalize="off"
          onInput={(event) => {
            value.value = event.currentTarget.value;
          }}
        />
      </label>
      <button type="submit" class="go" disabled={share !== null}>
        {share === null ? 'Try it' : `Running … ${Math.round(share * 100)} %`}
      </button>
      <div role="status">
        {problems.length > 0 && <p class="mark fail">✖ {brief(problems[0]!)}</p>}
        {mark?.isSolved === true && <p class="mark pass">✔ Solved. {mark.feedback}</p>}
        {mark?.isSolved === false && (
          <p class="mark fail">
            ✖ Not yet: {mark.feedback}
            {mark.seed !== null && (
              <button type="button" onClick={() => showSeed(solved(exercise, tried.value!), mark.seed!)}>
                Show seed {mark.seed}
              </button>
            )}
          </p>
        )}
      </div>
      <Preformatted>
        {text.split('\n').map((line, index) => (
          <div key={index} class={index === exercise.open ? 'open' : ''}>
            {line}
          </div>
        ))}
      </Preformatted>
    </form>
  );
}

/** Shortens a failure reason or parse error to its first line. The player shows the details. */
function brief(reason: string): string {
  const [first = ''] = reason.replace(/^(Error: )?lesson\.\w+:\S+\s+/, '').split('\n');
  return first.length > 160 ? `${first.slice(0, first.lastIndexOf(' ', 155))} …` : first;
}
