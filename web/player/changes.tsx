import { useSignal, useSignalEffect } from '@preact/signals';
import { UsageError } from '../../src/core/options/usage-error.ts';
import type { Override } from '../../src/core/scenario/load.ts';
import { parseOverride } from '../../src/operations/load/parse-override.ts';
import type { Order } from '../../src/report/page/opening.ts';
import { run } from './simulator.ts';
import * as state from './state.ts';

/** Adds a change to a run. It replaces an earlier change of the same field. */
export function withOverride(order: Order, override: Override): Order {
  return { ...order, overrides: [...order.overrides.filter(({ path }) => path !== override.path), override] };
}

/** The changed fields, each of which can be undone, and the box for another change. */
export function Changes() {
  const order = state.order.value!;
  return (
    <>
      {order.overrides.map((override) => (
        <button
          type="button"
          key={override.path + override.value}
          class="change"
          title="Undo this change"
          onClick={() => run({ ...order, overrides: order.overrides.filter((each) => each !== override) })}
        >
          {override.path} = {override.value} ×
        </button>
      ))}
      <ChangeBox />
    </>
  );
}

/** The text stays until its run is on the stage, so that a refused change can be corrected. */
function ChangeBox() {
  const text = useSignal('');
  const asked = useSignal<{ readonly order: Order; readonly text: string } | null>(null);
  useSignalEffect(() => {
    if (asked.value?.order !== state.order.value || state.isOutdated.value) return;
    if (text.peek() === asked.value.text) text.value = '';
    asked.value = null;
  });
  const submit = (event: Event) => {
    event.preventDefault();
    if (text.value.trim() === '') return;
    try {
      const order = withOverride(state.order.value!, parseOverride(text.value));
      run(order, state.moment.value.timeUs);
      asked.value = { order, text: text.value };
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      state.problems.value = [`Expected FIELD=VALUE, as in network.loss=5%, but got '${text.value}'.`];
    }
  };
  return (
    <form onSubmit={submit}>
      <input
        class="set"
        aria-label="Change a field, as --set does"
        placeholder="change: network.loss=5%"
        value={text.value}
        onInput={(event) => {
          text.value = event.currentTarget.value;
        }}
      />
    </form>
  );
}
