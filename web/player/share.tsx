import { useSignal } from '@preact/signals';
import { createContext } from 'preact';
import { useContext, useEffect } from 'preact/hooks';
import { replaceAddress } from './entries.ts';
import { linkTo } from './link.ts';
import * as state from './state.ts';

/** Returns the link to what the page shows. A page that shows more than the player provides its own function. */
export const LinkToScreen = createContext<() => string | Promise<string>>(() =>
  linkTo(state.order.value!, state.moment.value, state.branch.value),
);

/** How long the button tells what it has done. */
const NOTICE_MS = 8_000;

/** Also puts the link in the address bar, because browsers may deny access to the clipboard. */
export function Share() {
  const linkToScreen = useContext(LinkToScreen);
  const shared = useSignal<{ readonly isCopied: boolean; readonly inputs: readonly unknown[] } | null>(null);
  const inputsNow = () => [state.moment.value, state.order.value, linkToScreen];
  const share = async () => {
    state.playing.value = false;
    const inputs = inputsNow();
    const link = await linkToScreen();
    replaceAddress(link);
    shared.value = { isCopied: await copy(link), inputs };
  };
  useEffect(() => {
    const timer = setTimeout(() => {
      shared.value = null;
    }, NOTICE_MS);
    return () => clearTimeout(timer);
  }, [shared.value]);
  const last = shared.value;
  const isCurrent = last !== null && inputsNow().every((input, index) => input === last.inputs[index]);
  const notice = isCurrent ? noticeOf(last.isCopied) : '';
  return (
    <span class="share">
      <button type="button" title="Copy a link to this moment" onClick={share}>
        {isCurrent && last.isCopied ? 'Copied' : 'Share'}
      </button>
      {notice !== '' && <small role="status">{notice}</small>}
    </span>
  );
}

async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

function noticeOf(isCopied: boolean): string {
  const sentences = [];
  if (!isCopied) sentences.push('The browser did not allow copying. The link is in the address bar.');
  if (location.protocol === 'file:')
    sentences.push('The link names a file on this computer. Send that file too, and the part of the link from # on.');
  return sentences.join(' ');
}
