/** Scenario: three watchers of one key, one per flag. Variants differ in how the key is changed. */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules, type WatchFlag } from '../../protocol/index.ts';
import { watchEnded } from '../../protocol/claims/notification-claims.ts';
import {
  admin,
  NEW_VALUE,
  SETTING,
  INITIAL_SETTING,
  settingWatcher,
  type Change,
} from '../../protocol/programs/setting.ts';
import { MISSED_BY_FLAG, WATCH_FLAGS } from '../../protocol/claims/words/unheard-claim-words.ts';
import { changeMissed, valueChanges } from '../../protocol/claims/unheard-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Change>> = {
  'directory-replaced': 'directory replaced',
  'made-again': 'made again',
  written: 'written',
};

/** Each watcher is named after its flag. */
const WATCHERS: readonly (readonly [string, readonly WatchFlag[]])[] = WATCH_FLAGS.map((flag) => [
  flag,
  flag === 'WATCH' ? [] : [flag],
]);

const changing = { key: SETTING, value: NEW_VALUE, writer: 'admin' };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({
    ...build(variant, { think: 0 }),
    disabled: [],
    eager: ['rank0>admin', 'rank0>WATCH_FULL', ...getExtraEagerLinks(variant)],
  }),
};

/** Two commits add interleavings, so responses to the other watchers must be eager too. */
function getExtraEagerLinks(variant: string): readonly string[] {
  return variant === 'directory-replaced' ? [] : ['rank0>WATCH', 'rank0>WATCH_UNIQ'];
}

function build(variant: string, { think = 0 }: Parameters): Cluster {
  const change = lookUp(VARIANTS, variant);
  return {
    nodes: [
      fluxClient('admin', { rank: 0, program: admin(change, ms(think)) }),
      ...fluxInstance({
        size: 1,
        modules: (rank) => kvsModules(rank, { contents: INITIAL_SETTING }),
      }),
      ...WATCHERS.map(([name, flags]) =>
        fluxClient(name, { rank: 0, program: settingWatcher(flags, ms(think)) }),
      ),
    ],
    network: createTreeNetwork(['admin', ...WATCH_FLAGS]),
    script: [],
    claims: selectClaims(lesson, variant, [
      ...MISSED_BY_FLAG.map((info, n) => changeMissed(info, WATCH_FLAGS[n] ?? '', changing)),
      watchEnded(),
      valueChanges(changing),
      ...contract(),
    ]),
  };
}
