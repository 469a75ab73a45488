/** The state of one node (rank) of Flux's key-value store, and its tree objects. */
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { Kvs, TreeObj } from '../../../../scenarios/kvs/protocol/shown-data.ts';
import type { Shape } from '../../../model/shapes/shape.ts';
import { readPart } from '../shared/store-step.ts';

/** The namespace that always exists. */
export const PRIMARY = 'primary';

const KVS = {
  namespaces: {
    [PRIMARY]: {
      rootref: 'string',
      rootseq: 'number?',
      ready: ['json'],
      wait_version_list: ['json'],
      transaction_requests: {},
    },
  },
  cache: { '*': 'json' },
} satisfies Shape<Kvs>;

export const TREE_OBJECT = { type: 'string', data: 'json' } satisfies Shape<TreeObj>;
export const DIRECTORY = { data: { '*': 'json' } } satisfies Shape<TreeObj>;

/** Returns a rank's primary namespace and its cache. For a crashed rank, reads them from disk. */
export function readRank(node: NodeMoment, part: string) {
  const { namespaces, cache } = readPart(KVS, node, part);
  return { ...namespaces[PRIMARY], cache, objects: Object.keys(cache).length };
}
