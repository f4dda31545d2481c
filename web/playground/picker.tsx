import { navigate } from './address.ts';
import { exampleWith, type Shelf, text } from './desk.ts';
import { type Draft, deleteDraft, drafts } from './drafts.ts';

/** Chooses one of the user's drafts or an example. */
export function Picker({ shelf }: { readonly shelf: Shelf }) {
  const { examples } = shelf;
  const folders = [...new Set(examples.map(({ name }) => name.split('/')[0]!))];
  const stored = drafts();
  const draft = stored.find((each) => each.text === text.value);
  const choose = (value: string) => {
    const example = examples.find(({ name }) => name === value);
    const chosen = stored.find(({ key }) => key === value);
    navigate(shelf, (example ?? chosen)!.text, example?.name ?? chosen!.origin);
  };
  return (
    <div class="picker">
      <select
        aria-label="Example scenarios"
        value={exampleWith(shelf, text.value)?.name ?? draft?.key ?? ''}
        onChange={(event) => choose(event.currentTarget.value)}
      >
        <option value="" disabled>
          Choose an example …
        </option>
        {stored.length > 0 && (
          <optgroup label="your drafts">
            {stored.map((each) => (
              <option key={each.key} value={each.key}>
                {labelOf(each, stored)}
              </option>
            ))}
          </optgroup>
        )}
        {folders.map((folder) => (
          <optgroup key={folder} label={folder}>
            {examples
              .filter(({ name }) => name.startsWith(`${folder}/`))
              .map(({ name, about }) => (
                <option key={name} value={name} title={about}>
                  {name}
                </option>
              ))}
          </optgroup>
        ))}
      </select>
      {draft !== undefined && (
        <button type="button" onClick={() => confirm('Remove this draft from the list?') && deleteDraft(draft.text)}>
          Delete draft
        </button>
      )}
    </div>
  );
}

const nameOf = ({ text }: Draft) => /^scenario: *(\S+)/m.exec(text)?.[1] ?? 'unnamed';

/** Drafts with one name are numbered from the oldest, because they can have the same time too. */
function labelOf(draft: Draft, newestFirst: readonly Draft[]): string {
  const namesakes = newestFirst.filter((each) => nameOf(each) === nameOf(draft));
  const number = namesakes.length > 1 ? ` (${namesakes.length - namesakes.indexOf(draft)})` : '';
  const label = `draft ${nameOf(draft)}${number}`;
  if (draft.savedMs === undefined) return label;
  return `${label}, ${new Date(draft.savedMs).toLocaleString(undefined, { dateStyle: 'short', timeStyle: 'short' })}`;
}
