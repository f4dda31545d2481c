import { render } from 'preact';
import { begin } from '../player/begin.ts';
import { hasSite } from '../player/state.ts';
import { unzipped } from '../player/unzipped.ts';
import type { Shelf } from './desk.ts';
import { Playground } from './playground.tsx';

begin();
hasSite.value = true;
unzipped('opening')
  .then((blob) => blob.text())
  .then((text) => {
    const shelf: Shelf = JSON.parse(text);
    render(<Playground shelf={shelf} />, document.getElementById('app')!);
  });
