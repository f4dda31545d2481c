import type { Microseconds } from '../../../core/sim/message.ts';

/** Estimates the round-trip time of a connection as in RFC 6298, without the time in the sender's own queue. */
export class RoundTrips {
  #smoothedUs: number | null = null;
  #variationUs = 0;

  /** How long an acknowledgement may take without suggesting a loss. */
  get allowanceUs(): Microseconds {
    return Math.ceil((this.#smoothedUs ?? 0) + 4 * this.#variationUs);
  }

  /** Records an acknowledgement, unless it could answer more than one transmission (Karn's algorithm). */
  measure(departures: readonly (Microseconds | null)[], nowUs: Microseconds): void {
    const [departureUs, ...others] = departures.filter((each) => each === null || each <= nowUs);
    if (departureUs == null || others.length > 0) return;
    const sampleUs = nowUs - departureUs;
    if (this.#smoothedUs === null) [this.#smoothedUs, this.#variationUs] = [sampleUs, sampleUs / 2];
    else {
      this.#variationUs += (Math.abs(sampleUs - this.#smoothedUs) - this.#variationUs) / 4;
      this.#smoothedUs += (sampleUs - this.#smoothedUs) / 8;
    }
  }
}
