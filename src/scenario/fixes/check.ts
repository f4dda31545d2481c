import { displayName } from '../../text/names.js';
import { ownText } from '../text/extends.js';
import type { Problem, Reported } from '../text/problem.js';
import { sourceOf } from '../text/tree.js';
import { edited, fieldOnOneLine } from './apply.js';
import { type Fix, suggestionOf } from './fix.js';

/** The number of further fixes that may be needed to complete one fix. */
const DEEPEST = 2;
const LONGEST_SHOWN = 110;

type Findings = Readonly<Record<'problems' | 'warnings', readonly Reported[]>>;

/** A fix that works, and the text that results from it. */
interface Tried {
  readonly fix: Fix;
  readonly text: string;
  /** The further fixes that the edited lines needed. */
  readonly further: readonly Fix[];
  /** The number of new errors that remain on the edited lines. */
  readonly left: number;
  /** The suggestions for those of the remaining errors that have one. */
  readonly open: readonly string[];
}

/** Applies the candidate fixes of each error to the scenario's text, and suggests only those that remove the error. */
export class FixChecker {
  private readonly read: (text: string) => Findings;
  private trials: number;

  /** @param trials how many edited texts may be validated */
  constructor(read: (text: string) => Findings, trials: number) {
    this.read = read;
    this.trials = trials;
  }

  checked(text: string, errors: readonly Reported[]): readonly Problem[] {
    return errors.map((error) => {
      const { remedy, ...problem } = error;
      if (remedy === undefined) return problem;
      // A flag is not part of the text. Its suggestion comes from a list of valid names or has been parsed.
      if (error.flag !== null || this.trials <= 0) return problem;
      const working = this.working(text, errors, error, 0);
      const [first] = working;
      if (first === undefined) return { ...problem, ...remedy.otherwise };
      const suggestion = suggestionOf(working.map(wordsOf)) + (working.length === 1 ? furtherSteps(first) : '');
      const isCertain = isUnambiguous(working) && error.base === undefined && !this.addsUncheckable(first);
      return { ...problem, expected: remedy.expected, suggestion, ...(isCertain && { edits: first.fix.edits }) };
    });
  }

  /** Whether a fix writes the name of a property that the scenario cannot check. */
  private addsUncheckable({ fix, text }: Tried): boolean {
    const written = fix.edits.flatMap((edit) => ('text' in edit ? edit.text : []));
    return this.read(text).warnings.some(({ check }) => check !== undefined && written.includes(displayName(check)));
  }

  /** Returns the best fixes that work: those of the lowest rank that leave the fewest errors. */
  private working(text: string, errors: readonly Reported[], error: Reported, depth: number): readonly Tried[] {
    const fixes = error.remedy?.fixes ?? [];
    for (const rank of [...new Set(fixes.map((fix) => fix.rank ?? 0))].sort((a, b) => a - b)) {
      const candidates = fixes.filter((fix) => (fix.rank ?? 0) === rank);
      const tried = candidates.flatMap((fix) => this.tried(text, errors, error, fix, depth) ?? []);
      const fewest = Math.min(...tried.map(({ left }) => left));
      if (tried.length > 0) return tried.filter(({ left }) => left === fewest);
    }
    return [];
  }

  private tried(before: string, errors: readonly Reported[], error: Reported, fix: Fix, depth: number): Tried | null {
    let text = editedAt(before, error, fix);
    if (text === null || this.trials-- <= 0) return null;
    let after = this.read(text).problems;
    if (countOf(after, error) >= countOf(errors, error)) return null;
    if (after.some((each) => isSyntax(each) && !isSyntax(error))) return null;
    const oldLines = new Set(before.split('\n'));
    const further: Fix[] = [];
    for (;;) {
      const now: readonly Reported[] = after;
      const lines: readonly string[] = text.split('\n');
      const isEdited = ({ line, base }: Reported) => !oldLines.has(lines[line - 1 + (base?.linesBefore ?? 0)]!);
      const caused: readonly Reported[] = now.filter(
        (each) => countOf(now, each) > countOf(errors, each) && isEdited(each),
      );
      const current: string = text;
      const remedies: (readonly Tried[])[] = caused.map((each) =>
        depth < DEEPEST ? this.working(current, now, each, depth + 1) : [],
      );
      const next: Tried | undefined = remedies.find(isUnambiguous)?.[0];
      if (next === undefined) {
        const isFatal = (each: Reported) =>
          !fix.isPartial || (each.line === error.line && each.column === error.column);
        const isWrong = caused.some((each, index) => remedies[index]!.length === 0 && isFatal(each));
        // An example that is offered as a whole must be right as it stands.
        if (isWrong || (fix.isGuess && !fix.isPartial && caused.length + further.length > 0)) return null;
        const open = remedies.flatMap((working) => suggestionOf(working.map(wordsOf)) ?? []);
        return { fix, text, further, left: caused.length, open };
      }
      further.push(next.fix, ...next.further);
      text = next.text;
      after = this.read(text).problems;
    }
  }
}

function isUnambiguous(working: readonly Tried[]): boolean {
  return working.length === 1 && !working[0]!.fix.isGuess;
}

/** A syntax error hides all other errors, so their absence after an edit proves nothing. */
function isSyntax({ isSyntax }: Reported): boolean {
  return isSyntax === true;
}

/** Edits move errors, so errors are compared by their message. */
function countOf(errors: readonly Reported[], { message }: Reported): number {
  return errors.filter((each) => each.message === message).length;
}

/** Edits the file that has the error, which is the scenario's own file or one that it extends. */
function editedAt(text: string, { base }: Reported, { edits }: Fix): string | null {
  const start = base === undefined ? 0 : (sourceOf('', text, null).lineStarts[base.linesBefore] ?? text.length);
  const file = ownText(text.slice(start));
  const changed = edited(file, edits);
  return changed === null ? null : text.slice(0, start) + changed + text.slice(start + file.length);
}

function shownBy({ fix, text, left }: Tried): string | null {
  const field = fix.shows === undefined || left > 0 ? null : fieldOnOneLine(ownText(text), fix.shows);
  return field !== null && field.length <= LONGEST_SHOWN ? `'${field}'` : null;
}

function wordsOf(tried: Tried): string {
  return shownBy(tried) ?? tried.fix.words;
}

function furtherSteps(tried: Tried): string {
  if (shownBy(tried) !== null) return '';
  const edits = tried.further.flatMap((fix) => fix.edits);
  const steps = edits.flatMap((edit) => (edit.kind === 'replace' ? `${edit.text} instead of ${edit.was}` : []));
  const also = steps.length === 0 ? '' : ` Also write ${steps.join(', and ')}.`;
  return also + (tried.open[0] === undefined ? '' : ` Next step: ${tried.open[0]}`);
}
