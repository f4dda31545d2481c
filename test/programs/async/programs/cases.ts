/** The part of `node` that these programs use. The test also implements it on real Node. */
export interface TestNode {
  readonly options: { readonly origin: string };
  http(handler: (request: Request) => Response | Promise<Response>): void;
  observe(observation: { readonly kind: 'test:results'; readonly json: string }): void;
}

/** Runs the cases one at a time, and reports what each returned. */
export async function report(node: TestNode, cases: Readonly<Record<string, () => unknown>>): Promise<void> {
  const results: Record<string, unknown> = {};
  for (const [name, run] of Object.entries(cases)) results[name] = await run();
  node.observe({ kind: 'test:results', json: JSON.stringify(results) });
}

/** The name and code of the error that an action throws. */
export async function errorOf(action: () => unknown): Promise<unknown> {
  try {
    await action();
    return 'no error';
  } catch (error) {
    const { name, code } = error as NodeJS.ErrnoException;
    return [name, typeof code === 'string' ? code : null];
  }
}
