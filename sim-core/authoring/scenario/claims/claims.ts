/** The claims of a build: the user's own, and those that Lightcone adds. */
import { compareNames } from '../../../base/names.ts';
import { getDetails } from '../../../base/result.ts';
import { holds, keepFirst, violated } from '../../../checkers/claims/claim.ts';
import type { Claim, ClaimKind, Judgement, Monitor } from '../../../checkers/claims/claim.ts';
import { linearizable } from '../../../checkers/linearizability/linearizable.ts';
import { NEEDS_TIME, type ClaimMemory } from '../../../checkers/claims/memory.ts';
import { MODELS } from '../../../checkers/models/all.ts';
import { readFact } from '../../../checkers/claims/stated.ts';
import { OWN_CLAIM_SOURCE } from '../../../lesson/protocol-names.ts';
import { LINEARIZABLE } from '../../program/declaration.ts';
import { NO_ERRORS } from '../../../conventions/no-errors.ts';
import type { LinearizableDeclaration } from '../../program/declaration.ts';
import type { Build } from '../../program/program.ts';
import type { UserClaim } from './ask-claim.ts';
import { ClaimMonitor } from './claim-monitor.ts';
import { createPredicate } from './claim-predicate.ts';
import { createConsistencyClaims } from './consistency-claims.ts';
import { watchDeadlocks } from './deadlock.ts';
import { watchIdleness } from './idle.ts';
import { HISTORY_EVENTS, HistoryRecorder, type HistoryDetail } from './history.ts';
import { describeLine } from '../../../base/source-line.ts';
import { createOperationsReturn } from './operations-return.ts';
import { watchStrays } from './stray-messages.ts';

/** `possible` is a *never* claim that should be violated, so that every tool can find its run. */
const KINDS: Readonly<Record<UserClaim['kind'], ClaimKind>> = {
  always: 'always',
  atEnd: 'eventually',
  possible: 'never',
  everyStep: 'always',
  forAllPairs: 'always',
};

/**
 * An error comes first, because it is the likely cause of any other violation in its run.
 * @param messageReaders collects the claims that read messages in flight during a search
 */
export function createClaims(build: Build, messageReaders = new Set<string>()): Claim[] {
  const { claims, roles, linearizable: declared } = build.declaration;
  const allNodes = roles.flatMap(({ nodes }) => nodes).sort(compareNames);
  const own = claims.map((claim, index) =>
    createUserClaim({ ...claim, build, index, allNodes }, () => messageReaders.add(claim.id)),
  );
  const aboutHistory = [
    ...(declared ? [createLinearizable(declared)] : []),
    ...createConsistencyClaims(build.declaration),
  ];
  const all = [
    watchStrays(watchDeadlocks(noErrors, build), build.declaration),
    ...own,
    ...aboutHistory,
    ...(aboutHistory.length > 0 ? [createOperationsReturn(allNodes.length)] : []),
  ];
  return watchIdleness(all, build);
}

function createUserClaim(claim: UserClaim, onReadsMessages: () => void): Claim {
  const { id, kind, title, line, usesHistory, isTimed } = claim;
  const memory: ClaimMemory = {
    eventKinds: usesHistory ? HISTORY_EVENTS : [],
    ...(kind === 'atEnd' && { isAboutTheEnd: true }),
    monitor: () => createHistoryMonitor(kind === 'forAllPairs' ? 'none' : 'order'),
  };
  return {
    name: id,
    kind: KINDS[kind],
    sentence: title.replace(/[.?!]?$/, (end) => end || '.'),
    source: line === 0 ? OWN_CLAIM_SOURCE : `${OWN_CLAIM_SOURCE}, ${describeLine(line)}`,
    readsHistory: usesHistory,
    monitor: (onBreach) => new ClaimMonitor(claim, onBreach),
    isFinal: kind !== 'atEnd',
    ...(isTimed
      ? { memory: NEEDS_TIME }
      : { memory, predicate: createPredicate(claim, onReadsMessages) }),
  };
}

/** During a search the monitor only keeps the history, and the predicate gives the verdict. */
function createHistoryMonitor(detail: HistoryDetail): Monitor {
  const history = new HistoryRecorder(detail);
  return {
    see: (event) => history.see(event),
    state: () => history.data,
    verdict: () => holds('', 1),
  };
}

const noErrors: Claim = {
  name: NO_ERRORS,
  kind: 'always',
  sentence: 'No handler or script throws an exception or misuses the API.',
  source: 'Lightcone',
  memory: { eventKinds: ['failed'] },
  monitor(onBreach) {
    let failure: Judgement | null = null;
    return {
      see(event) {
        const fact = readFact(event, 'failed');
        if (!fact) return;
        const found: Judgement = {
          ...violated(`${event.node} fails. ${fact.error}`, [event.index]),
          ...getDetails(fact),
          code: 'handler-error',
        };
        failure = keepFirst(failure, found, onBreach);
      },
      state: () => failure !== null,
      verdict: () => failure ?? holds('The code runs without an error.', 1),
    };
  },
};

function createLinearizable({ model: name, initial }: LinearizableDeclaration): Claim {
  const model = MODELS.find((one) => one.name === name);
  if (!model) throw new Error(`the model ${name} must exist`);
  const info = {
    name: LINEARIZABLE,
    kind: 'always',
    sentence: `The history is that of a linearizable ${name}.`,
    source: 'Herlihy and Wing, Linearizability (1990)',
  } as const;
  if (initial === undefined) return linearizable(info, model);
  return linearizable(info, { ...model, initial }, { initial: { '': initial } });
}
