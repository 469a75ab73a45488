/** Streaming scenario. One client streams a film while another replaces it with a different cut. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  callsAreExactlyOnce,
  sessionGuaranteesHold,
  storeIsLinearizable,
} from '../../protocol/claims/claims.ts';
import {
  playingClient,
  storeClient,
  storeServer,
  type AfterConflict,
} from '../../protocol/index.ts';
import { invoke } from '../../protocol/programs/calls.ts';
import { oneByOne } from '../../protocol/programs/one-by-one.ts';
import {
  conflictIsReported,
  mixedContentAccepted,
  mixedContentWouldBeSeen,
  reopenCompletes,
  streamEnds,
} from '../../protocol/claims/stream-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const PLAYERS: Readonly<Record<string, AfterConflict>> = {
  'goes-on': 'goes on where it was',
  stops: 'stops',
  'starts-over': 'starts over',
};

/** Three scenes of eleven characters each. Each call returns one scene. */
const film = 'They meet. They kiss. They stay. ';
const otherCut = 'They hide. They flee. They weep. ';
const SCENE = 11;

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({ ...build(variant, {}), disabled: ['store/timeout'] }),
};

function build(variant: string, parameters: Parameters): Cluster {
  const afterConflict = lookUp(PLAYERS, variant);
  const show = ms(parameters['scene'] ?? 0);
  const player = { alias: 'film', afterConflict, think: ms(10), show, bufferSize: SCENE };
  const update = invoke({ type: 'update', alias: 'film', content: otherCut });
  return {
    nodes: [
      playingClient('A', 'server', player),
      storeServer('server', { film }),
      storeClient('B', 'server', [
        oneByOne([update], { think: ms(parameters['cut'] ?? 0), onSilence: 'go on' }),
      ]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      mixedContentAccepted({ film }),
      mixedContentWouldBeSeen(),
      conflictIsReported(),
      reopenCompletes(),
      streamEnds(),
      storeIsLinearizable({ film }),
      sessionGuaranteesHold(),
      callsAreExactlyOnce(),
    ]),
  };
}
