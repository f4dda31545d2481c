import { render } from 'preact';
import { begin } from '../player/begin.js';
import { hasSite } from '../player/state.js';
import { unzipped } from '../player/unzipped.js';
import type { Shelf } from './desk.js';
import { Playground } from './playground.js';

begin();
hasSite.value = true;
unzipped('opening')
  .then((blob) => blob.text())
  .then((text) => {
    const shelf: Shelf = JSON.parse(text);
    render(<Playground shelf={shelf} />, document.getElementById('app')!);
  });
