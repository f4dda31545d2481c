import { UsageError } from '../../../core/options/usage-error.ts';
import { carriedProtocol, refuseSecrets } from '../../../operations/load/player.ts';
import { type Lesson, withoutAnswers } from '../../../tools/lessons/lesson.ts';
import { withImages } from './embed-images.ts';
import { lessonIn, protocolOf } from './lesson-files.ts';

/** Reads lessons for an HTML page. The result includes their images and protocols, but not their solutions. */
export async function lessonsForPage(files: readonly string[], onWarning: (text: string) => void): Promise<Lesson[]> {
  const lessons: Lesson[] = [];
  for (const file of files) {
    const lesson = withoutAnswers(withImages(lessonIn(file), file, onWarning));
    const twin = lessons.findIndex(({ name }) => name === lesson.name);
    if (twin >= 0)
      throw new UsageError(`${files[twin]} and ${file} are both named ${lesson.name}.`, 'Rename one of them.');
    const own = await protocolOf(lesson, file);
    const protocol = own && (await carriedProtocol(own.source, { overrides: [] }));
    if (own !== undefined) refuseSecrets([lesson, protocol], file);
    lessons.push({ ...lesson, protocol });
  }
  return lessons;
}
