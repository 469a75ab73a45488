/**
 * Scenario: a client writes a key and then watches it. Variants differ in the watch's initial root.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules } from '../../protocol/index.ts';
import { readsAValue, learnsTheLast, olderAfterNewer } from '../../protocol/claims/order-claims.ts';
import {
  NEW_VALUE,
  selfWatcher,
  SETTING,
  INITIAL_SETTING,
  settingWatcher,
} from '../../protocol/programs/setting.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

/** By variant: true if a watch starts from the root cached by `kvs-watch`. */
const OWN_ROOT: Readonly<Record<string, boolean>> = { separate: true, 'lookup-plus': false };

const polledKey = {
  key: SETTING,
  looker: 'A',
  values: [INITIAL_SETTING[SETTING] ?? '', NEW_VALUE],
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({ ...build(variant, {}), disabled: [] }),
};

function build(variant: string, { behind = 0, pause = 0 }: Parameters): Cluster {
  const watchesOwnRoot = lookUp(OWN_ROOT, variant);
  const watchBehind = { low: 0, high: ms(behind) };
  const options = { contents: INITIAL_SETTING, watchesOwnRoot, watchBehind };
  return {
    nodes: [
      fluxClient('A', { rank: 0, program: selfWatcher(ms(pause)) }),
      ...fluxInstance({ size: 1, modules: (rank) => kvsModules(rank, options) }),
      fluxClient('B', { rank: 0, program: settingWatcher([], 0) }),
    ],
    network: createTreeNetwork(['A', 'B']),
    script: [],
    claims: selectClaims(lesson, variant, [
      olderAfterNewer(polledKey),
      learnsTheLast(polledKey),
      readsAValue(polledKey),
      ...contract(),
    ]),
  };
}
