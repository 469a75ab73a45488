/** Validation of a plan that a caller of the library has stored. */
import * as z from 'zod/mini';
import { isObject, type Fields } from '../sim-core/base/text/fields.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { MAX_SEED } from '../sim-core/base/random/rng.ts';
import type { Plan } from './setup/options.ts';
import { TAIL_SECONDS } from './run/hard-plan.ts';
import { SECOND } from './run/plan.ts';
import {
  MAX_CLIENTS,
  MAX_NODES,
  MAX_RECOVERY_SECONDS,
  MAX_SECONDS,
  NEMESES,
} from './run/settings.ts';

export function readPlan(given: unknown): Result<Plan> {
  const upTo = (low: number, high: number) => z.int().check(z.gte(low), z.lte(high));
  const time = upTo(0, (MAX_SECONDS + TAIL_SECONDS) * SECOND);
  const request = z.custom<Fields>((value) => isObject(value as Fields));
  const parsed = z
    .object({
      workload: z.string(),
      seed: upTo(0, MAX_SEED),
      nodeCount: upTo(1, MAX_NODES),
      clientCount: upTo(1, MAX_CLIENTS),
      requests: z.array(z.object({ at: time, client: upTo(0, MAX_CLIENTS), request })),
      faults: z.array(
        z.object({
          type: z.enum([...NEMESES, 'ring']),
          at: time,
          until: time,
          nodes: z.array(upTo(0, MAX_NODES)),
          by: z.optional(z.int()),
        }),
      ),
      recovery: z.optional(upTo(0, MAX_RECOVERY_SECONDS * SECOND)),
      joinsLines: z.optional(z.boolean()),
    })
    .safeParse(given);
  const advice = 'Pass the shrunk.plan of a report.';
  if (!parsed.success)
    return err(
      `${['plan', ...(parsed.error.issues[0]?.path ?? [])].join('.')} is invalid. ${advice}`,
    );
  const { nodeCount, clientCount, requests, faults } = parsed.data;
  const fits =
    requests.every(({ client }) => client < clientCount) &&
    faults.every(({ at, until, nodes }) => at < until && nodes.every((node) => node < nodeCount));
  return fits ? ok(parsed.data) : err(`The plan’s clients, nodes or times do not fit. ${advice}`);
}
