/** The symbols of the terminal's reports. `explain` and the glossary print this table. */
export const symbols = {
  // Results
  '✔': 'A check or a scenario passed.',
  '✖': 'A check or a scenario failed. In a diagram: a crash, lost data, or the step that breaks a rule.',
  '◌': 'A note, a warning, or the reason why a result is inconclusive. A warning begins with "warning:". If the verdict is PASS, any other such line is a note.',
  '–': 'A check was not judged, or a metric has no sample.',
  '~': 'In a table of variants, the values that have this mark could not be ranked. A note says why.',
  '≥': 'A lower limit: the run ended before the measured period did.',

  // The chart of responses
  '█': 'In the chart of responses, the height of a bar shows how many operations were answered at that time.',
  _: 'In the chart of responses, no operation was answered at that time.',
  '▲': 'A fault starts.',
  '△': 'A fault ends. Below the chart of responses: the settle phase begins.',

  // The lanes of a diagram
  '│': 'The lane of a running node. The lane is blank while the node is down.',
  '┊': 'The lane of a paused node.',
  '▶': "The head of a message's arrow, at the receiver. It points left as ◀.",

  // Events
  '→': 'A node sends a message. Between two values: before and after.',
  '←': 'A node receives a message.',
  '↛': 'A message is lost, or a connection breaks.',
  '◷': 'A timer expires.',
  '»': 'A client invokes an operation, or a node is asked to change the membership.',
  '«': 'A client gets the result of its operation.',
  '?': 'A node suspects a peer, or a client gives up without knowing the outcome.',
  '!': 'A node trusts a peer again.',
  '★': 'A node becomes the leader or the primary.',
  '○': 'A node enters another state, such as follower or candidate.',
  '✓': 'A node votes.',
  '■': 'A node commits or decides, or a program exits.',
  '□': 'A node applies a command.',
  '▣': 'A node installs a snapshot.',
  '+': 'A node appends to its log, or changes a file.',
  '✂': 'A node truncates its log.',
  '·': 'A node writes to its disk, or the diagram omits similar events. Within a line, it separates two statements.',
  '▪': "A sync completes, so the node's writes are durable.",
  '●': 'A step that the violation depends on, such as a message or a write.',
  '•': 'Any other event that a protocol reports.',
  '›': 'A node logs a line, or a program sends data.',
  '◆': 'A run reaches a mark, or a program checks an assertion.',
  '≈': 'A node records a sample of a metric.',
  '↻': 'A node restarts.',
  '‖': 'A node is paused.',
  '▹': 'A paused node resumes.',
  '═': 'The settle phase begins.',
  '┌': 'A measured period, such as a recovery time, begins.',
  '└': 'A measured period ends.',
} as const;

/** A report can draw an event only with a symbol that the table explains. */
export type Glyph = keyof typeof symbols;
