import type { FeedTable } from '../listening/feed-table.ts';
import type { NodeId } from '../message.ts';
import type { DiskWatcher } from './journal.ts';

/** Forwards one disk's writes to the listeners. */
export class DiskFeeds implements DiskWatcher {
  private readonly node: NodeId;
  private readonly feeds: FeedTable;

  constructor(node: NodeId, feeds: FeedTable) {
    this.node = node;
    this.feeds = feeds;
  }

  cellWritten(name: string, value: unknown): void {
    this.feeds.onCell(this.node, name, value);
  }

  appended(name: string, index: number, entry: unknown, forced: boolean): void {
    this.feeds.onAppend(this.node, name, index, entry, forced);
  }

  truncated(name: string, length: number): void {
    this.feeds.onTruncate(this.node, name, length);
  }

  compacted(name: string, firstKept: number): void {
    this.feeds.onCompact(this.node, name, firstKept);
  }

  mapWritten(name: string, key: string | number, value: unknown): void {
    this.feeds.onMap(this.node, name, key, value);
  }
}
