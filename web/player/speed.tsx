import { span } from '../words.ts';
import { speed } from './state.ts';

/** The speeds on offer, in virtual microseconds per second. */
const SPEEDS = [1_000, 10_000, 50_000, 200_000, 1_000_000, 4_000_000];

export function Speed() {
  return (
    <select
      aria-label="Speed"
      value={speed.value ?? ''}
      onChange={({ currentTarget: { value } }) => {
        speed.value = value === '' ? null : Number(value);
      }}
    >
      <option value="">slow at decisions</option>
      {SPEEDS.map((pace) => (
        <option key={pace} value={pace}>
          {span(pace)} per second
        </option>
      ))}
    </select>
  );
}
