/**
 * Scenario: FlowAPI and a second client both call FlowMachine. The variants differ in the keys on
 * each side.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { waitsForever } from '../../protocol/claims.ts';
import {
  flowApiIsAnswered,
  rejectedSilently,
  strangerIsServed,
} from '../../protocol/auth-claims.ts';
import { rpcClient, rpcServer } from '../../protocol/index.ts';
import type { SocketOptions } from '../../../shared/zeromq/index.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

type Keys = NonNullable<SocketOptions['keys']>;

interface VariantConfig {
  readonly server: Partial<Keys>;
  readonly api: Partial<Keys>;
  readonly other: { readonly name: string; readonly keys: Partial<Keys> };
}

const SERVER: Partial<Keys> = { own: 'FlowMachine’s' };
const API: Partial<Keys> = { own: 'FlowAPI’s', server: 'FlowMachine’s' };

/** The stranger generates its own key. The server’s public key is not secret. */
const STRANGER = 'Stranger';
const withAnyKey = { name: STRANGER, keys: { own: 'any', server: 'FlowMachine’s' } };

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'no-keys': { server: {}, api: {}, other: { name: STRANGER, keys: {} } },
  keys: { server: SERVER, api: API, other: withAnyKey },
  'allow-list': { server: { ...SERVER, allowed: ['FlowAPI’s'] }, api: API, other: withAnyKey },
  'wrong-key': {
    server: { ...SERVER, allowed: ['FlowAPI’s'] },
    api: API,
    // A second instance of the same program, with one wrong character in the server’s key.
    other: { name: 'FlowAPI 2', keys: { own: 'FlowAPI’s', server: 'FlowNachine’s' } },
  },
};

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { server, api, other } = config;
  const clientOptions = (keys: Partial<Keys>) => {
    return {
      servers: ['FlowMachine'],
      think: { low: 0, high: ms(200) },
      patience: [],
      socket: { keys: completeKeys(keys) },
    };
  };
  return {
    nodes: [
      rpcClient('FlowAPI', clientOptions(api)),
      rpcServer('FlowMachine', {
        work: { takes: [{ low: ms(50), high: ms(100) }] },
        socket: { keys: completeKeys(server) },
      }),
      rpcClient(other.name, clientOptions(other.keys)),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      strangerIsServed(STRANGER),
      rejectedSilently(),
      waitsForever(),
      flowApiIsAnswered('FlowAPI'),
    ]),
    ends: seconds(2),
  };
}

/**
 * The minimal model is the unchanged scenario. `wrong-key` has none, because its client would
 * reconnect forever and has no guarantee to check.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  return variant === 'wrong-key' ? null : minimalModel(build(variant));
}

function completeKeys(keys: Partial<Keys>): Keys {
  return { own: '', server: '', allowed: null, ...keys };
}
