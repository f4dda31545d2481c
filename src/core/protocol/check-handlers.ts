import { nearest } from '../base/text/nearest.ts';
import { classesOf, type Report } from './check-rules.ts';

type NodeClasses = ReturnType<typeof classesOf>;

/** Checks that every message and timer has a handler in some class, and that every timeout handler has a timer. */
export function checkHandlers(
  { node, receives, timers, workloads }: Readonly<Record<string, unknown>>,
  report: Report,
): void {
  const classes = classesOf(node);
  const methods = new Set(classes.flatMap(({ prototype }) => methodsOf(prototype)));
  const messages = Object.keys(receives as object);
  const timerNames = Object.keys(timers as object);
  const wanted = new Set([...messages.map((type) => `on${type}`), ...timerNames.map((timer) => `on${timer}Timeout`)]);
  const idle = [...methods].filter((method) => /^on[A-Z]/.test(method) && !wanted.has(method));
  const hears = (type: string) => methods.has(`on${type}`) || methods.has('onAnyMessage');
  if (Array.isArray(workloads) && workloads.length > 0 && !hears('Request') && !messages.includes('Request'))
    report(missing(classes, 'onRequest', "client requests, which 'workloads' enables", idle));
  for (const type of messages) {
    if (!hears(type)) report(missing(classes, `on${type}`, `the message ${type}`, idle));
  }
  for (const timer of timerNames) {
    if (!methods.has(`on${timer}Timeout`)) report(missing(classes, `on${timer}Timeout`, `the timer ${timer}`, idle));
  }
  for (const method of idle) {
    const timer = /^on(.+)Timeout$/.exec(method)?.[1];
    if (timer === undefined || [...wanted].some((name) => !methods.has(name) && nearest(name, [method]) !== null))
      continue;
    report(`the method ${method} handles a timer that is not declared; add \`${timer}: true\` to 'timers'`);
  }
}

function missing(classes: NodeClasses, method: string, what: string, idle: readonly string[]): string {
  const names = classes.map(({ name }) => name).join(' nor ');
  const meant = nearest(method, idle);
  const advice = meant === null ? '; add it to the class' : `. Is ${meant} a misspelling of it?`;
  return `${classes.length > 1 ? 'neither ' : ''}${names} has ${classes.length > 1 ? 'a' : 'no'} method ${method} for ${what}${advice}`;
}

/** Returns the method names of a class, including inherited ones. */
function methodsOf(prototype: object): readonly string[] {
  const names: string[] = [];
  for (
    let each: object | null = prototype;
    each !== null && each !== Object.prototype;
    each = Object.getPrototypeOf(each)
  ) {
    names.push(...Object.getOwnPropertyNames(each));
  }
  return names;
}
