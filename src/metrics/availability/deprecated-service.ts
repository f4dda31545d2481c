import type { Microseconds } from '../../sim/message.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import type { MeasuredEpisode } from '../measured-episode.js';

/** A gap between responses counts as an outage if it exceeds the mean gap by this factor. */
const OUTAGE_GAPS = 10;

/** Methods of `Service` that custom metrics may still call. No built-in metric uses them. */
export abstract class DeprecatedService {
  abstract readonly operations: readonly ClientOperation[];
  abstract readonly answers: readonly Microseconds[];
  abstract readonly endUs: Microseconds;
  abstract firstAnswerTo(invokedFrom: Microseconds): Microseconds | null;

  /**
   * Returns true if clients saw no disruption. Clients saw no disruption if no operation took longer than `mostUs`
   * between `fromUs` and the first response to a later operation.
   */
  isUndisturbed(fromUs: Microseconds, mostUs: Microseconds): boolean {
    const untilUs = this.firstAnswerTo(fromUs) ?? this.endUs;
    return this.operations.every(({ invokedUs, endedUs }) => {
      const end = endedUs ?? this.endUs;
      return invokedUs > untilUs || end < fromUs || end - invokedUs <= mostUs;
    });
  }

  /**
   * The longest gap between responses that overlaps a fault episode, or null if the run ended during an outage.
   *
   * @deprecated This method treats time in which clients sent no requests as an outage. Use `outages.periods`.
   */
  longestGapTouching(episode: MeasuredEpisode): number | null {
    const { startUs, endUs } = episode;
    const until = endUs ?? this.endUs;
    const last = this.answers[this.answers.length - 1];
    if (last === undefined) return null;
    let longest = 0;
    let fromUs = 0;
    for (const toUs of this.answers) {
      if (toUs >= startUs && fromUs <= until) longest = Math.max(longest, toUs - fromUs);
      fromUs = toUs;
    }
    if (last >= until) return longest;
    const mean = this.meanGap([episode]);
    const rest = this.endUs - last;
    return mean !== null && rest <= OUTAGE_GAPS * mean ? Math.max(longest, rest) : null;
  }

  /**
   * Returns the fraction of time that is not in an outage, where an outage is a gap between responses that is longer
   * than ten times the mean gap.
   *
   * @deprecated This method treats time in which clients sent no requests as an outage. Use `outages.periods`.
   */
  availableShare(episodes: readonly MeasuredEpisode[]): number {
    const mean = this.meanGap(episodes);
    if (mean === null) return this.answers.length === this.operations.length ? 1 : 0;
    let outage = 0;
    let fromUs = 0;
    for (const toUs of [...this.answers, this.endUs]) {
      if (toUs - fromUs > OUTAGE_GAPS * mean) outage += toUs - fromUs;
      fromUs = toUs;
    }
    return 1 - outage / this.endUs;
  }

  /**
   * The mean gap between responses while no fault is active. If faults are active throughout the run, the mean is taken
   * over the whole run.
   */
  meanGap(episodes: readonly MeasuredEpisode[]): number | null {
    const { answers } = this;
    if (answers.length < 2) return null;
    let calm = 0;
    let calmUs = 0;
    for (let index = 1; index < answers.length; index += 1) {
      const fromUs = answers[index - 1]!;
      const toUs = answers[index]!;
      if (episodes.some(({ startUs, endUs }) => toUs >= startUs && fromUs <= (endUs ?? this.endUs))) continue;
      calm += 1;
      calmUs += toUs - fromUs;
    }
    return calm > 0 ? calmUs / calm : (answers[answers.length - 1]! - answers[0]!) / (answers.length - 1);
  }
}
