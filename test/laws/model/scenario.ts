/** A part of a scenario file, as a user writes it. */
export type Fields = Readonly<Record<string, unknown>>;

export interface LinkEnds {
  readonly from: string;
  readonly to: string;
}

type Texts<Name extends string> = Readonly<Partial<Record<Name, string>>>;

/** An entry of `faults` or `nemesis`. Only the fields whose values the laws read are typed. */
export interface Entry
  extends Fields,
    Texts<'at' | 'for' | 'grace' | 'down' | 'isolate'>,
    Texts<'by' | 'slow' | 'sync' | 'jump' | 'drift'>,
    Texts<'loss' | 'corrupt' | 'duplicate' | 'delay' | 'jitter' | 'reorder' | 'rate'> {
  readonly when?: Fields;
  readonly link?: LinkEnds;
  readonly block?: LinkEnds;
  readonly partition?: readonly (readonly string[])[];
  readonly message?: 'drop' | 'duplicate' | 'hold' | { readonly delay: string };
}

export interface LinkSettings extends Texts<'latency' | 'loss' | 'corrupt' | 'duplicate' | 'bandwidth'> {
  readonly fifo?: boolean;
}

/** A scenario of the grid. Its faults name their targets, and its sync times and clock errors are constant. */
export interface ProbeScenario extends Fields {
  readonly protocol: { readonly use: string; readonly cost?: string };
  readonly regions?: Readonly<Record<string, readonly string[]>>;
  readonly network: LinkSettings & {
    readonly between?: string;
    readonly links?: readonly (LinkSettings & LinkEnds)[];
  };
  readonly disk: { readonly sync: string };
  readonly clocks?: Texts<'drift' | 'offset'>;
  readonly clients: Fields & { readonly count: number };
  readonly run: { readonly for: string; readonly settle: string; readonly start?: 0 };
  readonly faults?: readonly Entry[];
  readonly nemesis?: readonly Entry[];
}

/** Whether the manual calls this fault instantaneous. */
export function isInstantaneous(entry: Entry): boolean {
  if ('disk' in entry) return 'corrupt' in entry;
  return ['restart', 'heal', 'backup', 'message', 'jump'].some((field) => field in entry);
}
