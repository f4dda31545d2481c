import type { Liar } from '../../../core/sim/lie.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { DiagnosisMessage, Found, Passed } from './messages.ts';

/**
 * Corrupts a message. Tests are assumed to detect every fault, so the Byzantine node's own test output always differs
 * from the correct output by `error`. In the adaptive model, the message also omits every second healthy node.
 */
function corrupt(message: DiagnosisMessage, error: number, says: (found: Found) => Found): DiagnosisMessage {
  switch (message.type) {
    case 'Answer':
      return { ...message, result: message.result + error, passed: message.passed && withGaps(message.passed) };
    case 'Findings':
      return { ...message, ...says(message) };
    default:
      return message;
  }
}

function withGaps(passed: Passed): Passed {
  return passed.map((next) => (next === null ? null : passed[next]!));
}

const opposite = ({ passed, failed }: Found): Found => ({ passed: failed, failed: passed });

/** Reports random test results. */
function lie(message: DiagnosisMessage, _to: NodeId, { id, random }: Liar): DiagnosisMessage {
  return corrupt(message, id + 2, (found) => {
    const passed: NodeId[] = [];
    const failed: NodeId[] = [];
    for (const node of [...found.passed, ...found.failed]) (random() < 1 / 2 ? passed : failed).push(node);
    return { passed, failed };
  });
}

/** Sends inverted test results to every second node. */
function equivocate(message: DiagnosisMessage, to: NodeId, { peers }: Liar): DiagnosisMessage {
  return corrupt(message, to + 2, (found) => (peers.indexOf(to) % 2 === 0 ? found : opposite(found)));
}

/**
 * Colluding nodes report each other as healthy, report all other nodes as faulty, and return the same wrong test
 * output.
 */
function conspire(message: DiagnosisMessage): DiagnosisMessage {
  return corrupt(message, 1, opposite);
}

export const diagnosisLies = { lie, equivocate, conspire } as const;
