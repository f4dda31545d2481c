import { useComputed } from '@preact/signals';
import { Picture } from './pictures/canvas.tsx';
import { COMMITMENTS, logLegendOf } from './pictures/legend.ts';
import { countLogs, describeEntry, drawLogs, hasLogs } from './pictures/logs.ts';
import { ClusterTable, hasTable } from './pictures/table.tsx';
import { animation, moment } from './state.ts';

export const hasPanels = () => hasLogs(animation.value!) || hasTable(animation.value!);

/** Shows the table and the logs of the protocol's picture. With `onEdit`, the user can ask to edit the logs. */
export function Panels({ onEdit }: { readonly onEdit?: (() => void) | undefined }) {
  const shown = animation.value!;
  const logs = countLogs(shown);
  // A string compares by value, so the legend is rendered only when it changes.
  const legend = useComputed(() => animation.value && logLegendOf(animation.value, moment.value.row).join('\n')).value;
  return (
    <div class={hasTable(shown) ? 'entries with-table' : 'entries'} style={{ '--logs': logs }}>
      <ClusterTable />
      {logs > 0 && (
        <section class="log-panel" aria-label="Logs">
          <h2>
            Logs
            {onEdit && (
              <button
                type="button"
                title="Enter other logs, and ask whether they can occur and who can win"
                onClick={onEdit}
              >
                Edit
              </button>
            )}
          </h2>
          <Picture label="The logs of all nodes" draw={drawLogs} onHover={describeEntry} onClick={onEdit} />
          <p class="legends">
            {shown.isReplicated &&
              Object.entries(COMMITMENTS).map(([fill, meaning]) => (
                <span key={fill} class={`legend fill ${fill}`}>
                  {meaning}
                </span>
              ))}
            {legend?.split('\n').map((part) => (
              <span key={part} class="legend">
                {part}
              </span>
            ))}
          </p>
        </section>
      )}
    </div>
  );
}
