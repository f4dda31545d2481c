import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { clusterAt, isOfNode } from '../animation.ts';
import { theme } from '../player/pictures/theme.ts';
import * as state from '../player/state.ts';
import { FONT_SIZE, FONT_WEIGHT, heightOf, type PlacedLabel } from './labels.ts';
import { layoutOf } from './layout.ts';
import { Arrow, Cuts, Ranges, Relations } from './links.tsx';
import { Client, Server } from './nodes.tsx';
import { type DrawnMessage, messagesOf, PILL_WEIGHT } from './pills.ts';
import { type Scene, waitsOf } from './scene.ts';
import { type Hands, targetOf } from './target.ts';
import { labelsOf } from './texts.ts';

/** A larger picture is magnified as a whole, so that its text grows with its nodes. */
const NATURAL = { width: 560, height: 400 };
/** A caption's nodes stay marked for this many message latencies. */
const MENTION_LASTS = 30;

/** The picture of the cluster at the current moment. Without `hands`, nothing in it can be selected. */
export function Cluster({ hands }: { readonly hands?: Hands | undefined }) {
  const element = useRef<HTMLDivElement>(null);
  const size = useSignal({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const measure = () => {
      size.value = { width: element.current?.clientWidth ?? 0, height: element.current?.clientHeight ?? 0 };
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element.current!);
    measure();
    return () => observer.disconnect();
  }, []);
  const { width, height } = size.value;
  const scale = Math.max(1, Math.min(width / NATURAL.width, height / NATURAL.height));
  return (
    <div class="cluster" ref={element}>
      {width > 0 && height > 0 && <Drawing width={width / scale} height={height / scale} hands={hands} />}
    </div>
  );
}

function sceneOf(width: number, height: number): Scene | null {
  const shown = state.animation.value;
  if (shown === null) return null;
  const { row, timeUs } = state.moment.value;
  const chapter = state.toldChapter.value;
  const isRecent = chapter !== null && timeUs - chapter.timeUs < MENTION_LASTS * shown.latencyUs;
  const isStill = !state.playing.value;
  const isDeciding = isStill && chapter?.timeUs === timeUs && chapter.nodes.length > 0 && isOfNode(chapter);
  return {
    shown,
    row,
    timeUs,
    width,
    height,
    // In a still picture, no node is on its way to a partition.
    layout: layoutOf(shown, width, height, timeUs, state.playing.value ? state.horizonUs.value : timeUs),
    cluster: clusterAt(shown, row),
    colours: theme(),
    mentioned: isRecent ? chapter.nodes : [],
    decision: isDeciding ? chapter : null,
    chosen: state.showsPanels.value ? state.node.value : null,
    waits: waitsOf(shown, timeUs),
  };
}

interface DrawingProps {
  readonly width: number;
  readonly height: number;
  readonly hands: Hands | undefined;
}

function Drawing({ width, height, hands }: DrawingProps) {
  const scene = sceneOf(width, height);
  if (scene === null) return null;
  const labels = labelsOf(scene);
  const messages = messagesOf(scene, labels, state.playing.value || state.isGliding.value);
  return (
    <svg viewBox={`0 0 ${width} ${height}`} role={hands ? 'group' : 'img'} aria-label="The cluster">
      <Ranges scene={scene} />
      <Cuts scene={scene} />
      <Relations scene={scene} />
      {messages.map(({ index, curve, colour, isLost, isOfClient, emphasis }) => (
        <Arrow
          key={index}
          curve={curve}
          colour={colour}
          kind={`${isLost ? 'lost' : isOfClient ? 'of-client' : 'message'} ${emphasis}`}
        />
      ))}
      {scene.shown.actors.map(({ name, isServer }, index) => {
        const Node = isServer ? Server : Client;
        return <Node key={name} scene={scene} index={index} hands={hands} />;
      })}
      {labels.placed.map((label, index) => (
        <Text key={index} label={label} />
      ))}
      {messages.map((message) => (
        <Pill key={message.index} message={message} hands={isInFlight(message) ? hands : undefined} />
      ))}
    </svg>
  );
}

function Text({ label: { left, top, width, lines, side, of } }: { readonly label: PlacedLabel }) {
  const anchor = side.endsWith('right') ? 'start' : side.endsWith('left') ? 'end' : 'middle';
  const x = left + { start: 0, middle: width / 2, end: width }[anchor];
  let bottom = top;
  return (
    <g class="label" data-of={of} text-anchor={anchor}>
      {lines.map((line, index) => {
        const { text, colour, size = FONT_SIZE, weight = FONT_WEIGHT } = line;
        bottom += heightOf(line);
        return (
          <text key={index} x={x} y={bottom - heightOf(line) / 2} fill={colour} font-size={size} font-weight={weight}>
            {text}
          </text>
        );
      })}
    </g>
  );
}

const isInFlight = ({ isLost, hasArrived }: DrawnMessage): boolean => !isLost && !hasArrived;

function Pill({ message, hands }: { readonly message: DrawnMessage; readonly hands: Hands | undefined }) {
  const { pill, colour, id, isLost, emphasis } = message;
  if (pill === null) return null;
  const { left, top, width, height, text } = pill;
  const subject = { message: id };
  return (
    <g
      class={`pill ${isLost ? 'lost' : emphasis}`}
      data-message={isInFlight(message) ? id : undefined}
      {...targetOf(hands, subject, text)}
    >
      {hands && <title>{hands.describe(subject)}</title>}
      <rect x={left} y={top} width={width} height={height} rx={height / 2} stroke={colour} />
      <rect
        class="tint"
        x={left}
        y={top}
        width={width}
        height={height}
        rx={height / 2}
        fill={colour}
        opacity={text === '' ? 1 : 0.14}
      />
      <text x={left + width / 2} y={top + height / 2} font-size={FONT_SIZE} font-weight={PILL_WEIGHT}>
        {text}
      </text>
    </g>
  );
}
