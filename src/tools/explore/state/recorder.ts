import {
  type FaultEffect,
  type Feeds,
  listenerMethod,
  type SecondResponse,
} from '../../../core/sim/listening/listener.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/** Records a handler's observations and the listener callbacks that it triggers. */
export class Recorder implements Feeds {
  observations: Observation[] = [];
  secondResponses: SecondResponse[] = [];
  heard = new Set<string>();

  clear(): void {
    this.observations = [];
    this.secondResponses = [];
    this.heard = new Set();
  }

  onObservation(_node: NodeId, observation: Observation): void {
    this.observations.push(observation);
    this.heard.add('onObservation').add(listenerMethod(observation.kind));
  }

  onSecondResponse(_client: NodeId, response: SecondResponse): void {
    this.secondResponses.push(response);
  }

  onSend(): void {
    this.heard.add('onSend');
  }

  onDeliver(): void {
    this.heard.add('onDeliver');
  }

  onDrop(): void {
    this.heard.add('onDrop');
  }

  onFaultEffect(_effect: FaultEffect): void {
    this.heard.add('onFaultEffect');
  }

  onTimeout(): void {
    this.heard.add('onTimeout');
  }

  onCell(): void {
    this.heard.add('onCell');
  }

  onAppend(): void {
    this.heard.add('onAppend');
  }

  onTruncate(): void {
    this.heard.add('onTruncate');
  }

  onCompact(): void {
    this.heard.add('onCompact');
  }

  onMap(): void {
    this.heard.add('onMap');
  }

  onDurable(): void {
    this.heard.add('onDurable');
  }

  onEnd(): void {}
}
