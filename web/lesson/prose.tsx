import type { JSX } from 'preact';
import type { Block, Part } from '../../src/tools/lessons/blocks.ts';
import * as state from '../player/state.ts';
import { Preformatted } from '../preformatted.tsx';
import { lesson, timeOf } from './course.ts';

/** Renders Markdown blocks as elements. No string is ever parsed as HTML. */
export function Prose({ blocks }: { readonly blocks: readonly Block[] }) {
  return <>{blocks.map(elementOf)}</>;
}

function elementOf(block: Block): JSX.Element {
  switch (block.kind) {
    case 'paragraph':
      return <p>{block.parts.map(wordsOf)}</p>;
    case 'heading':
      return <h3>{block.parts.map(wordsOf)}</h3>;
    case 'quote':
      return <blockquote>{block.blocks.map(elementOf)}</blockquote>;
    case 'list': {
      const items = block.items.map((item, index) => <li key={index}>{item.map(elementOf)}</li>);
      return block.start === null ? <ul>{items}</ul> : <ol start={block.start}>{items}</ol>;
    }
    case 'table': {
      const [header = [], ...rows] = block.rows;
      return (
        <table>
          <thead>
            <tr>
              {header.map((cell, index) => (
                <th key={index}>{cell.map(wordsOf)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, place) => (
              <tr key={place}>
                {row.map((cell, index) => (
                  <td key={index}>{cell.map(wordsOf)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
    }
    case 'listing':
      return <Preformatted class="listing">{block.text}</Preformatted>;
    case 'rule':
      return <hr />;
  }
}

export function wordsOf(part: Part): JSX.Element | string {
  switch (part.kind) {
    case 'strong':
    case 'em':
    case 'del':
      return <part.kind>{part.parts.map(wordsOf)}</part.kind>;
    case 'code':
      return <code>{part.text}</code>;
    case 'break':
      return <br />;
    case 'figure':
    case 'later':
      return <b>{part.text}</b>;
    case 'link':
      return /^https?:/.test(part.url) ? (
        <a href={part.url}>{part.parts.map(wordsOf)}</a>
      ) : (
        <span>{part.parts.map(wordsOf)}</span>
      );
    case 'image': {
      const source = lesson.value!.images?.[part.url];
      return typeof source === 'string' ? <img src={source} alt={part.text} /> : <em>{part.text}</em>;
    }
    case 'moment':
      return <MomentLink index={part.index} text={part.text} />;
    default:
      return part.text;
  }
}

function MomentLink({ index, text }: { readonly index: number; readonly text: string }) {
  const timeUs = timeOf(index);
  const isNow = Math.abs(state.moment.value.timeUs - timeUs) < 500;
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    state.show(timeUs);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button element cannot wrap with the text around it
    <span
      role="button"
      tabIndex={0}
      class={`moment ${isNow ? 'now' : ''}`}
      title={`Show this moment: ${(timeUs / 1e6).toFixed(3)} s`}
      onClick={() => state.show(timeUs)}
      onKeyDown={onKeyDown}
    >
      {text}
    </span>
  );
}
