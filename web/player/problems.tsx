import * as state from './state.ts';

/** Says why the last request was refused. */
export function Problems() {
  if (state.problems.value.length === 0) return null;
  return (
    <div class="problems" role="alert">
      <pre>{state.problems.value.join('\n\n')}</pre>
      <button
        type="button"
        onClick={() => {
          state.problems.value = [];
        }}
      >
        Close
      </button>
    </div>
  );
}
