/** A paused monitor may reach a freshness point before it has sent that ping. Its peers then owe only an earlier reply. */
export class PingGaps {
  private lastSent: number | null = null;
  private gap: { readonly point: number; readonly sentBefore: number | null } | null = null;

  /** @param passed the latest freshness point that has passed */
  onPing(number: number, passed: number): void {
    if (this.lastSent === null || this.lastSent < passed) this.gap = { point: passed, sentBefore: this.lastSent };
    this.lastSent = number;
  }

  /** Returns the ping whose reply is due at a freshness point, or null if none had been sent by then. */
  owedAt(point: number): number | null {
    return this.gap?.point === point ? this.gap.sentBefore : point;
  }
}
