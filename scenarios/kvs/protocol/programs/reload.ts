/**
 * A writer changes a configuration and notifies a reader on another rank, which loads it. The
 * variants differ in the content and the path of the notification.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import {
  respondToRequest,
  connectedProgram,
  invoke,
  listen,
  serve,
  type HandleResult,
  type Msg,
  type Response,
} from '../flux/index.ts';
import { asks, notify, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Version } from '../nodes/messages.ts';

export const CONFIG = 'config';

/** The initial value and the new value. */
export const CONFIGS = ['old', 'new'];
const [OLD = '', NEW = ''] = CONFIGS;
export const INITIAL_CONFIG = { [CONFIG]: OLD };

export type NotificationKind =
  /** Says only that something changed. */
  | 'changed'
  /** Carries the version number from the commit's response. */
  | 'version of the commit'
  /** Carries the version number that the writer's rank has after the commit. */
  | 'version afterwards'
  /** Carries the version with its root, at which the reader can look up keys. */
  | 'root'
  /** Says only that something changed, as a Flux event. */
  | 'event'
  /** Says only that something changed, as a request to the reader's registered service. */
  | 'request';

const RELOAD = 'config.reload';

/**
 * Content of a notification. Given only a version number, the reader waits for that version. Given
 * the root too, it reads at that root.
 */
type VersionHint = { readonly rootseq?: number; readonly rootref?: string };
type Memory = {
  readonly said: VersionHint;
  /** Number of repeated reads that were still stale. Default: 0. */
  readonly looks?: number;
};

export interface Writer {
  readonly says: NotificationKind;
  /** The client to notify. */
  readonly reader: string;
  /** True if the writer reads its own write after sending the notification. */
  readonly looks: boolean;
  /** The reader's rank, if the notification is a request. */
  readonly at?: number;
}

const AFTER_WRITING: Readonly<Record<NotificationKind, string>> = {
  changed: 'telling',
  'version of the commit': 'telling',
  'version afterwards': 'askingVersion',
  root: 'askingRoot',
  event: 'publishing',
  request: 'requesting',
};

export function configWriter({ says, reader, looks, at = 0 }: Writer): Part {
  const after = looks ? 'looking' : 'over';
  const saveCommitVersion = (_memory: Memory, { value }: HandleResult): Memory => {
    const { rootref: _root, ...number } = getVersionHint(value);
    return { said: says === 'version of the commit' ? number : {} };
  };
  return connectedProgram<Memory, HandleResult>({
    memory: { said: {} },
    begins: 'waiting',
    timers: { wait: { low: ms(10), high: ms(20) } },
    states: {
      // Gives the reader time to subscribe.
      waiting: waits('wait', 'writing'),
      writing: asks(() => kvs.commit([kvs.put(CONFIG, NEW)]), {
        states: () => believes(NEW),
        learns: saveCommitVersion,
        go: AFTER_WRITING[says],
      }),
      askingVersion: asks(kvs.getVersion, {
        learns: (_memory, { value }) => ({ said: { rootseq: Number(value) } }),
        go: 'telling',
      }),
      askingRoot: asks(kvs.getroot, {
        learns: (_memory, { value }) => ({ said: getVersionHint(value) }),
        go: 'telling',
      }),
      telling: asks(({ said }) => notify([reader], said), after),
      publishing: asks(publishReload, after),
      requesting: asks(() => requestReload(at), after),
      looking: asks(() => kvs.lookup(CONFIG), { states: reportValue, go: 'over' }),
      over: {},
    },
  });
}

/** An error result has no version. */
function getVersionHint(value: Json): VersionHint {
  if (value === null) return {};
  const { rootseq, rootref } = value as Version;
  return { rootseq, rootref };
}

function publishReload(): PartCall {
  const payload = { topic: RELOAD, payload: {} };
  return invoke({ topic: 'event.publish', nodeid: 0, payload, operation: 'publish', key: RELOAD });
}

function requestReload(nodeid: number): PartCall {
  return invoke({ topic: RELOAD, nodeid, operation: 'reload', key: CONFIG });
}

/** An event, or a request that needs a response. */
type Reload = { readonly type: typeof RELOAD; readonly msg?: Msg };

type ReaderInput = ({ readonly type: 'updated' } & VersionHint) | Reload | HandleResult | Response;

/** Name of the future for the lookup after a reconnect. */
const MISSED = 'missed';

/** Call with which the reader starts listening, by kind of notification. */
const LISTENS: Partial<Readonly<Record<NotificationKind, () => PartCall>>> = {
  event: () => listen(RELOAD),
  request: () => serve(CONFIG),
};

/**
 * @param again delay before a second read from the reader's own rank, which is repeated while the
 *   value is stale; null to read only once
 */
export function configReader(says: NotificationKind, again: Micros | null): Part {
  const listens = LISTENS[says];
  const isOld = ({ looks = 0 }: Memory, { value }: HandleResult) =>
    value === OLD && looks < MAX_READS;
  return connectedProgram<Memory, ReaderInput>({
    memory: { said: {} },
    begins: 'listening',
    // The reader may have missed a notification while it was disconnected.
    again: listens ? [listens, () => kvs.startLookup(MISSED, CONFIG)] : [],
    timers: { again: (memory) => computeBackoff((memory as Memory).looks ?? 0, again ?? 0) },
    states: {
      listening: {
        asks: listens ?? [],
        on: {
          updated: [
            { if: (_memory, said) => isNumberOnly(said), learns: saveHint, go: 'waiting' },
            { learns: saveHint, go: 'looking' },
          ],
          [RELOAD]: {
            asks: (_memory, { msg }) => (msg ? respondToRequest(msg) : []),
            go: 'looking',
          },
        },
      },
      waiting: asks(({ said }) => kvs.waitVersion(said.rootseq ?? 0), 'looking'),
      looking: asks(lookupWithHint, {
        states: reportValue,
        go: again === null ? 'over' : 'pausing',
      }),
      pausing: waits('again', 'lookingAgain'),
      lookingAgain: asks(
        () => kvs.lookup(CONFIG),
        {
          if: isOld,
          states: reportValue,
          learns: ({ looks = 0 }) => ({ looks: looks + 1 }),
          go: 'pausing',
        },
        { states: reportValue, go: 'over' },
      ),
      over: {},
    },
    always: {
      response: {
        if: (_memory, { errnum }) => errnum === 0,
        states: (_memory, response) => believes(kvs.getText(response)),
      },
    },
  });
}

const MAX_READS = 12;

/** Returns the delay before the next read. It grows exponentially, to a few seconds in total. */
function computeBackoff(looks: number, again: Micros): Range {
  const length = looks === 0 ? again : again + ms(1 << looks);
  return { low: length, high: length };
}

function isNumberOnly({ rootseq, rootref }: VersionHint): boolean {
  return rootseq !== undefined && rootref === undefined;
}

function saveHint(_memory: Memory, { rootseq, rootref }: VersionHint): Memory {
  return {
    said: { ...(rootseq === undefined ? {} : { rootseq }), ...(rootref ? { rootref } : {}) },
  };
}

function lookupWithHint({ said: { rootseq = 0, rootref } }: Memory): PartCall {
  return kvs.lookup(CONFIG, rootref === undefined ? undefined : { rootseq, rootref });
}

function reportValue(_memory: Memory, { value }: HandleResult): Fact {
  return believes(String(value));
}

function believes(value: string): Fact {
  return { fact: 'believes', about: CONFIG, value };
}
