import { wellConnected } from './in-touch.ts';
import type { Late } from './monitor.ts';
import type { LivenessContext } from './property.ts';

/** @internal A replica can have every committed entry and still be outside the view, where it protects nothing. */
export function incompleteView({ remaining: world, protocol, replicas, copies }: LivenessContext): Late | null {
  if (protocol?.viewOf === undefined || replicas === undefined || copies === undefined) return null;
  const reachable = wellConnected(world, world.servers);
  const views = reachable.flatMap((node) => {
    const status = replicas.includes(node) ? null : world.statusOf(node);
    return (status && protocol.viewOf!(status)) ?? [];
  });
  const [latest] = views.toSorted((one, other) => other.number - one.number);
  const available = reachable.filter((node) => replicas.includes(node));
  if (latest === undefined || latest.replicas.length >= copies(available.length)) return null;
  const nodes = available.filter((node) => !latest.replicas.includes(node));
  const names = nodes.map((node) => world.nameOf(node)).join(', ');
  return { kind: 'late', nodes, message: `${names} did not return to the view, which has too few replicas.` };
}
