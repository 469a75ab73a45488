/** Shared setup of the lessons about FlowAPI: HTTP clients and one FlowAPI node. */
import { within } from '../../shared/vocabulary.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { flowClient } from '../protocol/index.ts';

export const API = 'FlowAPI';

/** @param rest the delay before the client submits its query. It then polls every second. */
export function client(name: string, rest: Range, query = 'Q', tries = 1): NodeSpec {
  const timing = { rest, poll: { low: ms(1000), high: ms(1000) }, again: within(500, 1000) };
  return flowClient(name, API, { query, tries }, timing);
}
