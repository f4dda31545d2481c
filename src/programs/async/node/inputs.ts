// What the runs of async programs depend on, so that a cached result is used only while it is valid.
import { createHash } from 'node:crypto';
import type { AsyncPrograms } from '../../../core/protocol/definition.ts';
import type { ProbeInputs } from '../../../io/probe-results.ts';
import type { LinkedPrograms } from '../define.ts';
import type { Project } from '../port.ts';
import { runtimeCode } from './realms.ts';

type Question = 'read' | 'kindOf';
/** What programs have learnt about the project's files. */
type ProjectAnswers = readonly (readonly [Question, path: string, digest: string])[];

/** The bundled code of linked programs. Programs that use PostgreSQL are missing, because it is not in the bundle. */
export const bundledCode = new WeakMap<AsyncPrograms, readonly string[]>();

/** The async programs that run beside a protocol's servers. The key is the node class, because scenarios copy the definition. */
export const programsByNode = new WeakMap<object, () => readonly AsyncPrograms[]>();

export class ProgramInputs implements ProbeInputs {
  readonly identity: readonly string[];
  private readonly programs: LinkedPrograms;
  private readonly project: Project;

  private constructor(programs: LinkedPrograms, code: readonly string[]) {
    this.identity = [process.version, ...[runtimeCode(), ...code].map(digestOfText)];
    this.programs = programs;
    this.project = programs.project!;
  }

  /** Returns null if the inputs are not all known. */
  static of(programs: AsyncPrograms): ProgramInputs | null {
    const code = bundledCode.get(programs);
    return code === undefined ? null : new ProgramInputs(programs as LinkedPrograms, code);
  }

  startObserving(): () => ProjectAnswers {
    const { programs, project } = this;
    const asked = { read: new Set<string>(), kindOf: new Set<string>() };
    programs.project = {
      ...project,
      read(path) {
        asked.read.add(path);
        return project.read(path);
      },
      kindOf(path) {
        asked.kindOf.add(path);
        return project.kindOf(path);
      },
    };
    return () => {
      programs.project = project;
      return (['kindOf', 'read'] as const).flatMap((question) =>
        [...asked[question]].map((path) => [question, path, this.answerTo(question, path)] as const),
      );
    };
  }

  isUnchanged(answers: ProjectAnswers): boolean {
    return answers.every(([question, path, digest]) => this.answerTo(question, path) === digest);
  }

  /** A failure is an answer too, for example that a file is too large. */
  private answerTo(question: Question, path: string): string {
    try {
      return digestOf(this.project[question](path));
    } catch (error) {
      return String(error);
    }
  }
}

function digestOf(value: unknown): string {
  return digestOfText(JSON.stringify(value));
}

function digestOfText(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
