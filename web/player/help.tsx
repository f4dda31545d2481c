import { signal } from '@preact/signals';

export const help = signal(false);

export function Help() {
  const rows = [
    ['space', 'play or pause'],
    ['← →', 'previous or next event'],
    ['enter', "highlight this event's causes (blue) and effects (green)"],
    ['p n', 'previous or next key moment'],
    ['PgUp PgDn', 'the same, from a presentation remote'],
    ['e f v', 'next election, fault or violation'],
    ['+ −', 'zoom the diagram (or use the mouse wheel)'],
    ['d', 'show or hide the details'],
    ['b', 'big layout for a projector'],
    ['/', 'search the timeline'],
    ['drag', "a fault's red handle in the overview to rerun with the fault at a different time"],
    ['click', 'a node to see its state, or an event to see its causes and effects'],
  ];
  return (
    <dialog open class="help" aria-label="Keys">
      {rows.map(([key, does]) => (
        <p key={key}>
          <kbd>{key}</kbd> {does}
        </p>
      ))}
      <button
        type="button"
        onClick={() => {
          help.value = false;
        }}
      >
        Close
      </button>
    </dialog>
  );
}
