/** Test helpers that open the live link of sketched logs. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { readLastMoment } from '../../../../sim-core/run/live/status.ts';
import { writeLiveLink } from '../../../../sim-core/sketches/logs/live-link.ts';
import { toLogs } from '../../../../sim-core/sketches/logs/testing/examples.ts';
import { decodeLink } from '../../../../sim-core/spec/decode-link.ts';
import { resolveSpec } from '../../../../sim-core/lesson/resolve.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { raftFromLogs } from '../../../raft/live/from-logs.ts';
import { toScenario } from '../system.ts';
import { unwrap } from './play.ts';
import { Session } from './session.ts';

export const RAFT = toScenario(raftFromLogs);

export function toSpec(sketch: string): RunSpec {
  const link = unwrap(decodeLink(unwrap(writeLiveLink(toLogs(sketch)))));
  return unwrap(resolveSpec(link.spec, RAFT.lesson));
}

export function goLive(sketch: string, seed = 1, features: RunSpec['parameters'] = {}): Session {
  const spec = toSpec(sketch);
  return new Session(RAFT, { ...spec, seed, parameters: { ...spec.parameters, ...features } });
}

/** Returns the terms in each server's log, such as "1 1 2". */
export function readLogs({ player }: Session): Record<string, string> {
  const trace = openTrace(player.view.trace);
  const { nodes } = readLastMoment(trace);
  const logs = nodes.flatMap(({ name, state }) => {
    const part = state?.parts.find((one) => one.name === 'raft');
    const log = part?.context['log'] ?? getFields(part?.durable ?? null)['log'];
    if (!Array.isArray(log)) return [];
    return [[name, log.map((entry) => getFields(entry)['term']).join(' ')]];
  });
  return Object.fromEntries(logs);
}
