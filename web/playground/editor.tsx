import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { linter } from '@codemirror/lint';
import { EditorState, type Text } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { effect } from '@preact/signals';
import { basicSetup } from 'codemirror';
import { useEffect, useRef } from 'preact/hooks';
import type { Problem } from '../../src/core/scenario/text/problem.ts';
import { aboutField, choicesAt, placeIn, type Schema } from './schema.ts';

interface Props {
  readonly text: { readonly value: string };
  readonly schema: Schema;
  readonly findProblems: (text: string) => Promise<readonly Problem[]>;
  readonly onEdit: (text: string) => void;
  readonly onRun: () => void;
}

const look = EditorView.theme({
  '&': { height: '100%', fontSize: '13px', color: 'var(--ink)', backgroundColor: 'var(--raised)' },
  '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'ui-monospace, Menlo, Consolas, monospace', lineHeight: '1.5' },
  '.cm-gutters': { color: 'var(--soft)', backgroundColor: 'var(--raised)', border: '0' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'color-mix(in srgb, var(--accent) 8%, transparent)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'color-mix(in srgb, var(--accent) 30%, transparent)',
  },
  '.cm-lintRange-error': { background: 'none', textDecoration: 'underline wavy var(--bad)' },
  '.cm-lintRange-warning': { background: 'none', textDecoration: 'underline wavy var(--warn)' },
  '.cm-tooltip': {
    color: 'var(--ink)',
    backgroundColor: 'var(--raised)',
    border: '1px solid var(--line)',
    maxWidth: '420px',
  },
  '.cm-tooltip-hover': { padding: '4px 8px' },
});
const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--accent)' },
  { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
  { tag: [tags.string, tags.content], color: 'var(--ink)' },
]);

/** Extracts the protocol name from a possibly incomplete scenario. */
const protocolIn = (text: string) =>
  /^protocol:\s*(?:\{\s*use:\s*)?([\w-]+)/m.exec(text)?.[1] ?? /^\s+use:\s*([\w-]+)/m.exec(text)?.[1] ?? null;

function markOf(doc: Text, { line, column, length, message, expected, suggestion, severity }: Problem) {
  const { from, to } = doc.line(Math.min(doc.lines, Math.max(1, line)));
  const start = Math.min(to, from + column - 1);
  const advice = [expected === null ? '' : `Expected ${expected}.`, suggestion ?? ''].filter((part) => part !== '');
  return { from: start, to: Math.min(to, start + length), severity, message: [message, ...advice].join('\n') };
}

/** A scenario editor with inline errors, completion and hover documentation. */
export function Editor({ text, schema, findProblems, onEdit, onRun }: Props) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // In a shadow root, CodeMirror uses constructed style sheets, so the content security policy need not allow its
    // inline styles.
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const act = () => {
      onRun();
      return true;
    };
    const complete = (context: CompletionContext) => {
      const whole = context.state.doc.toString();
      const place = placeIn(whole, context.pos);
      if (place.word === '' && !context.explicit) return null;
      const options = choicesAt(schema, place, protocolIn(whole)).map(({ label, about, isField }) => {
        return { label, info: about || undefined, apply: isField ? `${label}: ` : label };
      });
      return { from: context.pos - place.word.length, options, validFor: /^[\w.-]*$/ };
    };
    const hover = hoverTooltip((view, position) => {
      const whole = view.state.doc.toString();
      const start = position - /[\w.-]*$/.exec(whole.slice(0, position))![0].length;
      const about = aboutField(schema, whole, start, protocolIn(whole));
      if (!about) return null;
      const dom = document.createElement('div');
      dom.textContent = about;
      return { pos: start, above: true, create: () => ({ dom }) };
    });
    const extensions = [
      keymap.of([{ key: 'Mod-Enter', run: act }]),
      basicSetup,
      yaml(),
      EditorView.lineWrapping,
      look,
      syntaxHighlighting(colours),
      // Enter inserts a newline unless the user has selected a suggestion.
      autocompletion({ override: [complete], selectOnOpen: false }),
      hover,
      linter(async ({ state }) =>
        (await findProblems(state.doc.toString())).map((problem) => markOf(state.doc, problem)),
      ),
      EditorView.contentAttributes.of({ 'aria-label': 'The scenario, in YAML', tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) onEdit(state.doc.toString());
      }),
    ];
    const stateOf = (doc: string) => EditorState.create({ doc, extensions });
    const view = new EditorView({ root, parent: root, state: stateOf(text.value) });
    const stop = effect(() => {
      const wanted = text.value;
      // Another text begins its own history, because Undo would otherwise overwrite it with the previous text.
      if (wanted !== view.state.doc.toString()) view.setState(stateOf(wanted));
    });
    // Keep the player's shortcuts from firing while the user types.
    const own = (event: Event) => event.stopPropagation();
    host.current!.addEventListener('keydown', own);
    return () => {
      host.current?.removeEventListener('keydown', own);
      stop();
      view.destroy();
    };
  }, []);
  return <div class="editor" ref={host} />;
}
