import { useComputed } from '@preact/signals';
import { counterexample, moment } from './state.js';
import { Row } from './timeline.js';

/** Lists the steps that led to the first violation, as the terminal does. */
export function Counterexample() {
  const current = useComputed(() => counterexample.value.findLastIndex(({ timeUs }) => timeUs <= moment.value.timeUs));
  return (
    <ol class="timeline" aria-label="Counterexample">
      {counterexample.value.map((row, index) => (
        <Row key={index} row={row} after={index - current.value} />
      ))}
    </ol>
  );
}
