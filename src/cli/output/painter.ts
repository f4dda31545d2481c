import { chalkPainter, type Painter, plainPainter } from '../../report/painter.ts';
import { chooseColour, decideColour } from './terminal.ts';

/** Decides whether to colour the output, and loads chalk only if needed. */
export async function createPainter(choice: boolean | undefined): Promise<Painter> {
  chooseColour(choice);
  if (!decideColour(choice, process.env, process.stdout.isTTY === true)) return plainPainter;
  const { Chalk } = await import('chalk');
  // Use the 16 basic colours, which every terminal supports and the user's theme controls.
  return chalkPainter(new Chalk({ level: 1 }));
}
