import { readFileSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import { declareInputs } from '../../../io/input-guard.ts';
import type { Image } from '../../../tools/lessons/blocks.ts';
import { imagesIn, type Lesson } from '../../../tools/lessons/lesson.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.png': 'png',
  '.jpg': 'jpeg',
  '.jpeg': 'jpeg',
  '.gif': 'gif',
  '.webp': 'webp',
  '.svg': 'svg+xml',
};

/** Returns the lesson with the image files that it refers to, so that its page works offline. */
export function withImages(lesson: Lesson, file: string, onWarning: (text: string) => void): Lesson {
  const images = imagesIn(lesson).flatMap((image) => {
    try {
      return [[image.url, dataUrlOf(image, file)]];
    } catch (error) {
      onWarning(
        `${file}:${image.line}: cannot embed ${image.url}, so only its alt text is shown: ${(error as Error).message}`,
      );
      return [];
    }
  });
  return { ...lesson, images: Object.fromEntries(images) };
}

function dataUrlOf({ url }: Image, file: string): string {
  if (url.startsWith('data:image/')) return url;
  if (/^(https?:)?\/\//i.test(url))
    throw new Error('a lesson page cannot load images from the network; save the image next to the lesson');
  const type = TYPES[extname(url).toLowerCase()];
  if (type === undefined) throw new Error(`expected one of ${Object.keys(TYPES).join(', ')}`);
  const path = resolve(dirname(file), decodeURI(url));
  declareInputs([path]);
  return `data:image/${type};base64,${readFileSync(path).toString('base64')}`;
}
