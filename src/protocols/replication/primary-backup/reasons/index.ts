import { type Explainer, type ExplainerContext, perServer } from '../../../../core/protocol/narration/reasons.ts';
import { ReplicaReasons } from './replica.ts';
import { ViewServiceReasons } from './view-service.ts';

export function primaryBackupExplainers(context: ExplainerContext): readonly Explainer[] {
  const { roles, servers } = context;
  const create = (name: string) =>
    roles[servers.indexOf(name)] === 'view-service' ? new ViewServiceReasons(context) : new ReplicaReasons(context);
  return [perServer(create, context)];
}
