import type { Problem, Reported } from '../text/problem.ts';
import { depthOf } from '../text/tree.ts';
import { edited, fieldOnOneLine } from './apply.ts';
import { type Fix, suggestionOf } from './fix.ts';
import { flawsOf, keepsMeaning, type Trial } from './same-meaning.ts';

/** The number of further fixes that may be needed to complete one fix. */
const DEEPEST = 2;
const LONGEST_SHOWN = 110;

type Findings = Readonly<Record<'problems' | 'warnings', readonly Reported[]>>;

/** The text of the scenario file, followed by those of the files that it extends. */
type Texts = readonly string[];

/** A fix that works. */
interface Tried extends Trial {
  /** The further fixes that the edited lines needed. */
  readonly further: readonly Fix[];
  /** The files after those fixes. */
  readonly texts: Texts;
}

/** The best fixes of an error, and the one that may be applied without asking, if any. */
interface Working {
  readonly best: readonly Tried[];
  readonly certain: Tried | null;
}

const NONE_WORKS: Working = { best: [], certain: null };

/** Applies the candidate fixes of each error to the scenario's text, and suggests only those that remove the error. */
export class FixChecker {
  private readonly read: (texts: Texts) => Findings;
  private readonly ownNames: readonly string[];
  private trials: number;

  /** @param trials how many edited texts may be validated */
  constructor(read: (texts: Texts) => Findings, ownNames: readonly string[], trials: number) {
    this.ownNames = ownNames;
    this.read = read;
    this.trials = trials;
  }

  checked(texts: Texts, errors: readonly Reported[]): readonly Problem[] {
    return errors.map((error) => {
      const { remedy, ...problem } = error;
      if (remedy === undefined) return problem;
      // A flag is not part of the text. Its suggestion comes from a list of valid names or has been parsed.
      if (error.flag !== null || this.trials <= 0) return problem;
      const { best, certain } = this.working(texts, errors, error, 0);
      const [first] = best;
      if (first === undefined) return { ...problem, ...remedy.otherwise };
      const suggestion = suggestionOf(best.map(wordsOf)) + (best.length === 1 ? furtherSteps(first) : '');
      // If the trials ran out, a rival may not have been tried.
      const isApplied = certain !== null && error.base === undefined && this.trials >= 0;
      return { ...problem, expected: remedy.expected, suggestion, ...(isApplied && { edits: certain.fix.edits }) };
    });
  }

  /** Returns the best fixes that work: those of the lowest rank that leave the fewest errors. */
  private working(texts: Texts, errors: readonly Reported[], error: Reported, depth: number): Working {
    const fixes = error.remedy?.fixes ?? [];
    for (const rank of [...new Set(fixes.map((fix) => fix.rank ?? 0))].sort((a, b) => a - b)) {
      const candidates = fixes.filter((fix) => (fix.rank ?? 0) === rank);
      const tried = candidates.flatMap((fix) => this.tried(texts, errors, error, fix, depth) ?? []);
      if (tried.length === 0) continue;
      const mostComplete = withFewest(tried, ({ left }) => left);
      const best = withFewest(mostComplete, flawsOf);
      const first = best[0]!;
      const rivals = tried.filter(({ texts: other }) => other.some((text, index) => text !== first.texts[index]));
      return { best, certain: keepsMeaning(first, rivals, this.ownNames) ? first : null };
    }
    return NONE_WORKS;
  }

  /** The options of an unknown protocol are not read, so any field loses its error if it moves there. */
  private hidesField(fix: Fix, after: Texts, problems: readonly Reported[]): boolean {
    if (!fix.edits.some((edit) => edit.kind === 'move' && edit.path[0] === 'protocol')) return false;
    const probe = edited(after[0]!, [{ kind: 'set', path: ['protocol', 'noSuchOption'], text: '0' }]);
    return probe !== null && this.read(after.with(0, probe)).problems.length === problems.length;
  }

  private tried(before: Texts, errors: readonly Reported[], error: Reported, fix: Fix, depth: number): Tried | null {
    const file = depthOf(error);
    const changed = edited(before[file]!, fix.edits);
    if (changed === null || this.trials-- <= 0) return null;
    let texts: Texts = before.with(file, changed);
    const { problems, warnings } = this.read(texts);
    let after = problems;
    if (countOf(after, error) >= countOf(errors, error)) return null;
    const added = problems.filter((each) => countOf(problems, each) > countOf(errors, each));
    if (added.some(isSyntax) && !isSyntax(error)) return null;
    const trial = { fix, error, before: before[file]!, after: changed, added, warnings, problems };
    const oldLines = new Set(before.flatMap((text) => text.split('\n')));
    const further: Fix[] = [];
    for (;;) {
      const now: readonly Reported[] = after;
      const lines: readonly Texts[] = texts.map((text) => text.split('\n'));
      const isEdited = (each: Reported) => !oldLines.has(lines[depthOf(each)]![each.line - 1]!);
      const caused: readonly Reported[] = now.filter(
        (each) => countOf(now, each) > countOf(errors, each) && isEdited(each),
      );
      const current: Texts = texts;
      const remedies: readonly Working[] = caused.map((each) =>
        depth < DEEPEST ? this.working(current, now, each, depth + 1) : NONE_WORKS,
      );
      const next: Tried | undefined = remedies.flatMap(({ certain }) => certain ?? [])[0];
      if (next === undefined) {
        const isFatal = (each: Reported) =>
          !fix.isPartial || (each.line === error.line && each.column === error.column);
        const isWrong = caused.some((each, index) => remedies[index]!.best.length === 0 && isFatal(each));
        // An example that is offered as a whole must be right as it stands.
        if (isWrong || (fix.isGuess && !fix.isPartial && caused.length + further.length > 0)) return null;
        if (this.hidesField(fix, before.with(file, changed), problems)) return null;
        const open = remedies.flatMap(({ best }) => suggestionOf(best.map(wordsOf)) ?? []);
        return { ...trial, texts, further, left: caused.length, open };
      }
      further.push(next.fix, ...next.further);
      texts = next.texts;
      after = this.read(texts).problems;
      // A further fix undoes this one if two variants need different words in the same place.
      if (countOf(after, error) >= countOf(errors, error)) return null;
    }
  }
}

function withFewest(tried: readonly Tried[], count: (each: Tried) => number): readonly Tried[] {
  const fewest = Math.min(...tried.map(count));
  return tried.filter((each) => count(each) === fewest);
}

/** A syntax error hides all other errors, so their absence after an edit proves nothing. */
function isSyntax({ isSyntax }: Reported): boolean {
  return isSyntax === true;
}

/** Edits move errors, so errors are compared by their message. */
function countOf(errors: readonly Reported[], { message }: Reported): number {
  return errors.filter((each) => each.message === message).length;
}

function shownBy({ fix, texts, left }: Tried): string | null {
  const field = fix.shows === undefined || left > 0 ? null : fieldOnOneLine(texts[0]!, fix.shows);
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
