import { createPainter } from '../output/painter.ts';
import { warn } from '../output/terminal.ts';
import { type ProjectFlags, projectOf } from '../project.ts';
import { signals } from '../signals.ts';

/** Flags that every command accepts. */
export interface GlobalFlags extends ProjectFlags {
  readonly color?: boolean;
}

/** Prints a note that names those of the options `names` that were given. */
export function noteIgnored(flags: object, names: readonly string[], reason: string): void {
  const given = names.filter((name) => name in flags);
  const typed = given.map((name) => `--${name.replace(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`)}`);
  if (typed.length > 0) warn(`note: ignoring ${typed.join(', ')}, because ${reason}`);
}

export type CommandOptions<Flags extends GlobalFlags> = Awaited<ReturnType<typeof commonOptions<Flags>>>;

/** Converts a command's flags to library options, and adds Ctrl-C handling, colours and a destination for warnings. */
export async function commonOptions<Flags extends GlobalFlags>(
  flags: Flags & { readonly signal?: AbortSignal | undefined },
) {
  const signal = flags.signal ?? signals.listen();
  const { outputDir } = await projectOf(flags);
  return { outputDir, ...flags, signal, painter: await createPainter(flags.color), onWarning: warn };
}
