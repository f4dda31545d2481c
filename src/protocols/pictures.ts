import type { ProtocolDefinition } from '../core/protocol/definition.ts';
import type { ChosenPicture } from '../core/protocol/picture-definition.ts';
import { SuspicionPainter } from './detection/shared/picture.ts';
import { protocols } from './registry.ts';

/** Returns the picture that a protocol declares, or the default one of its family. */
export function pictureOf({ picture, isDetector, node }: ProtocolDefinition): ChosenPicture {
  const definition = picture ?? (isDetector ? { cluster: () => new SuspicionPainter() } : {});
  const isBundled = protocols.some((bundled) => bundled.picture === definition && bundled.node === node);
  return { definition, isBundled };
}
