import { signal } from '@preact/signals';

export const help = signal(false);

export function Help() {
  const rows = [
    ['← →', 'previous or next decision (also PgUp and PgDn, or p and n)'],
    ['shift ← →', 'previous or next event'],
    ['space', 'play or pause'],
    ['click', 'crash or restart a server, or drop a message'],
    ['right-click', 'other actions (also shift-click and shift-enter)'],
    ['hover', 'show the label of a log entry or a message'],
    ['a', 'deliver all messages'],
    ['u r', 'undo or redo'],
    ['e f v', 'next election, fault or violation'],
    ['d', 'show or hide the details'],
    ['b', "hide or show the playground's editor"],
    ['enter', "highlight this event's causes (blue) and effects (green)"],
    ['+ −', 'zoom the diagram (or use the mouse wheel)'],
    ['/', 'search the timeline'],
    ['drag', "a fault's red handle in the overview to rerun with the fault at a different time"],
    ['★ ▲ ✖', 'on the time bar: an election, a fault and the first violation'],
    ['arc', "a server's timer (horns mark a Byzantine server)"],
    ['✓ ✗', 'a reply that grants or refuses a request'],
    ['frame', 'a log entry on which the decision depends'],
    ['+12', 'log entries that do not fit (a thin grey bar is a snapshot)'],
    ['● ▲', 'matchIndex and nextIndex at the leader with the highest term'],
  ];
  return (
    <dialog open class="help" aria-label="Keys and marks">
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
