/**
 * Replaces `{name}` with a node's name. After a `$`, it is the user's own variable, unless the replacement selects a
 * variable that the environment or the text defines, such as `$n1_PORT`. Released scenarios can rely on that.
 */
export function withNodeName(text: string, name: string, env: Readonly<Record<string, string>> = {}): string {
  const isDefined = (variable: string) => Object.hasOwn(env, variable) || assignedIn(text).includes(variable);
  return text.replace(/(\$?)\{name\}(\w*)/g, (whole, dollar: string, suffix: string) =>
    dollar === '' || isDefined(name + suffix) ? dollar + name + suffix : whole,
  );
}

/** Returns the variables that the commands of a script start by assigning. */
function assignedIn(script: string): readonly string[] {
  const assignments = script.match(/(?:^|[;&])[ \t]*(?:export )?(?:\w+=[^\s;&]* *)+/gm) ?? [];
  return assignments.join(' ').match(/\b\w+(?==)/g) ?? [];
}
