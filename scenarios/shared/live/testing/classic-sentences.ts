/** The sentences of the commentators of Paxos, two-phase commit and quorums, with their checks. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { FlatEvent } from './run-past.ts';
import {
  findOpenCall,
  forAll,
  getStatus,
  isCut,
  listAmong,
  listNames,
  says,
  states,
  type LessonPast,
  type Sentence,
} from './sentence-checks.ts';

const ACCEPTORS = ['A1', 'A2', 'A3'];

function listVoters(past: LessonPast, ballot: unknown, value?: unknown): string[] {
  const votes = past.all('marked', { label: `accepts ballot ${ballot}` });
  const own = votes.filter(({ data }) => value === undefined || getFields(data)['data'] === value);
  return [...new Set(own.map(({ node }) => node))];
}

function listChosen(past: LessonPast): unknown[] {
  const accepts = past.all('send', { type: 'accept', peer: 'A1' });
  const chosen = accepts.filter((one) => listVoters(past, one['ballot'], one['value']).length > 1);
  return [...new Set(chosen.map((one) => one['value']))];
}

function isChosen(past: LessonPast, [value, ballot]: string[]): boolean {
  return listVoters(past, ballot, value).length > 1;
}

function sends(past: LessonPast, type: string, ballot = '', filter = {}): boolean {
  return past.has('send', { type, ballot: Number(ballot), ...filter });
}

function hasReported(past: LessonPast, [peer, value, ballot]: string[]): boolean {
  return past.all('deliver', { type: 'promise', peer }).some(({ data }) => {
    const last = getFields(getFields(data)['last'] ?? null);
    return last['value'] === value && last['ballot'] === Number(ballot);
  });
}

function isHighest(past: LessonPast, [ballot]: string[]): boolean {
  const ballots = past.all('send', { type: 'prepare' }).map((one) => Number(one['ballot']));
  return Math.max(0, ...ballots) === Number(ballot);
}

function hasMajority(past: LessonPast, node: string): boolean {
  const reached = ACCEPTORS.filter(
    (one) => getStatus(past, one) === 'up' && !isCut(past, one, node),
  );
  return getStatus(past, node) === 'up' && reached.length > 1;
}

function isOutbidding(past: LessonPast): boolean {
  const isRival = (peer: string) =>
    hasMajority(past, peer) && past.has('send', { type: 'reject', peer });
  return isRival('P1') && isRival('P2');
}

function isDuel(past: LessonPast): boolean {
  return listChosen(past).length === 0 && isOutbidding(past);
}

function listProposers(past: LessonPast): string[] {
  return past.variant === 'distinguished-proposer' ? ['P1'] : ['P1', 'P2'];
}

export const PAXOS_SENTENCES: readonly Sentence[] = [
  ...states(
    'in phase 1, a majority must promise to accept no lower ballot',
    'each new ballot cancels the rival’s promises',
  ),
  says('only P1 may propose', (past) => listProposers(past).length === 1),
  says('that breaks agreement', (past) => listChosen(past).length > 1),
  says('@ began ballot #', (past, [node, ballot]) => sends(past, 'prepare', ballot, { node })),
  says('@ (?:had )?rejected (?:P\\d’s )?ballot #', (past, [node, ballot]) => {
    return sends(past, 'reject', ballot, { node });
  }),
  says('@ had promised the higher ballot #', (past, [node, ballot]) => {
    return past.all('deliver', { node, ballot: Number(ballot) }).length > 0;
  }),
  says('@ asked the acceptors to accept % in ballot #', (past, [node, value, ballot]) => {
    return sends(past, 'accept', ballot, { node, value });
  }),
  says(
    '@ had promised, and had reported no accepted value',
    forAll((past, peer) => past.has('deliver', { type: 'promise', peer, last: null })),
  ),
  says('@ had reported % from ballot #, so P\\d had to propose it', hasReported),
  says('P\\d proposed its own \\w+, although @ had reported % from ballot #', (past, words) => {
    return past.variant === 'proposes-its-own-value' && hasReported(past, words);
  }),
  says('@ accepted ballot # after it had promised ballot #', (past, [node = '', low, high]) => {
    const vote = past.all('marked', { node, label: `accepts ballot ${low}` }).at(-1);
    const higher = past.all('deliver', { node, ballot: Number(high) }).at(0);
    return Number(low) < Number(high) && vote && higher && higher.index < vote.index;
  }),
  says(
    '@ lost all promises and votes in a crash',
    forAll((past, node) => past.variant === 'forgetful-acceptors' && past.has('crash', { node })),
  ),
  says('the value % is chosen', (past, [value]) => listChosen(past).includes(value)),
  says('the value % is chosen, but @ ha(?:s|ve) not finished', (past, [value, nodes]) => {
    const isBusy = (node: string) =>
      findOpenCall(past, node) ?? !past.readContext(node, 'proposer')['isDone'];
    return listChosen(past).join() === value && listNames(nodes).every(isBusy);
  }),
  says('ballot # chose % again', (past, words) => isChosen(past, words.toReversed())),
  says(
    '@, a majority, accepted it in P\\d’s ballot #',
    forAll((past, node, [ballot]) => listVoters(past, ballot).includes(node)),
  ),
  says('two values were chosen: % in ballot #, and % in ballot #', (past, words) => {
    return words[0] !== words[2] && isChosen(past, words) && isChosen(past, words.slice(2));
  }),
  says('yet another value was chosen: % in ballot #', (past, words) => {
    return isChosen(past, words) && listChosen(past).length > 2;
  }),
  says('no value (?:is chosen yet|was chosen in time)', (past) => listChosen(past).length === 0),
  says('no value is chosen yet: P1 and P2 keep outbidding each other', isDuel),
  says('they keep outbidding each other', isOutbidding),
  says('they have reached ballot #', isHighest),
  says('P1 and P2 kept outbidding each other, up to ballot #', (past, words) => {
    return isDuel(past) && isHighest(past, words);
  }),
  says('no value is chosen, and no proposer (is running|can get a majority)', (past, [lack]) => {
    const isAble = (node: string) =>
      lack === 'is running' ? getStatus(past, node) === 'up' : hasMajority(past, node);
    return listChosen(past).length === 0 && !listProposers(past).some(isAble);
  }),
  says('no ballot has started', (past) => isHighest(past, ['0'])),
  says('no ballot up to # has two acceptances', (past, words) => {
    return isHighest(past, words) && listChosen(past).length === 0;
  }),
  says('the proposers have reached their last ballots', (past) => sends(past, 'prepare', '99')),
];

const PARTICIPANTS = ['P1', 'P2', 'P3'];

/** Lists the events of the present transaction. */
function listPresent(past: LessonPast, kind: string, filter = {}): FlatEvent[] {
  const begun = past.all('marked', { label: 'begins' }).at(-1);
  const number = past.all('marked', { label: 'begins' }).length + 1;
  return past.all(kind, filter).filter(({ index, data }) => {
    const { transaction = 1 } = getFields(
      kind === 'marked' ? (getFields(data)['data'] ?? null) : data,
    );
    return index > (begun?.index ?? -1) && (kind === 'drawn' || transaction === number);
  });
}

function did(label: string, past: LessonPast, list?: string): boolean {
  return listNames(list).every((node) => listPresent(past, 'marked', { node, label }).length > 0);
}

function isUndecided(past: LessonPast, node: string): boolean {
  return !did('commit', past, node) && !did('abort', past, node);
}

function listDecisions(past: LessonPast): string[] {
  const flags = listPresent(past, 'drawn', { node: 'coordinator', shape: 'flag' });
  return flags.map(({ data }) => String(getFields(data)['text']).replace(/^\w+ /, ''));
}

/** Checks a clause such as "P1 and P2 committed", if there is one. */
function hasOutcome(past: LessonPast, list?: string, verb?: string): boolean {
  if (list === undefined) return true;
  const label = verb === 'aborted' ? 'abort' : 'commit';
  return did(list === 'the coordinator' ? 'reports commit' : label, past, list);
}

function hasQuit(past: LessonPast, node: string): boolean {
  return past.has('timerFired', { node, type: 'give up' }) && did('abort', past, node);
}

const OUTCOME = '@ (committed|aborted)';

export const COMMIT_SENTENCES: readonly Sentence[] = [
  ...states(
    'it may commit only if all of them vote yes',
    'a yes is a promise to commit if asked, so the voter is in doubt until it hears the decision',
    'one no aborts the transaction',
    'that broke the promise of its yes vote',
    'a yes voter may not decide alone',
    '(?:they|it) voted yes, so (?:they|it) may not decide alone',
    'the coordinator needs every acknowledgement first',
  ),
  says('the coordinator asked all participants to vote(?: on transaction \\d+)?', (past) => {
    return listPresent(past, 'send', { type: 'prepare' }).length === PARTICIPANTS.length;
  }),
  says('@ (?:had )?voted (yes|no)(?:, and aborted)?', (past, [list, vote = '']) =>
    did(vote, past, list),
  ),
  says('all participants had voted yes', (past) => did('yes', past, 'P1, P2, P3')),
  says('the coordinator decided to %(?: transaction \\d+)?', (past, [decision = '']) => {
    return listDecisions(past).includes(decision);
  }),
  says('an earlier transaction was split', (past) => past.violated.includes('all-decide-alike')),
  says('the coordinator has made no decision', (past) => listDecisions(past).length === 0),
  says('its crash had erased its earlier decision to %', (past, [decision]) => {
    return listDecisions(past).length > 1 && listDecisions(past)[0] === decision;
  }),
  says('the coordinator lost its commit in a crash, and then announced abort', (past) => {
    return listDecisions(past).slice(0, 2).join() === 'commit,abort';
  }),
  says('the coordinator had crashed in phase 1', (past) => {
    const [flag] = listPresent(past, 'drawn', { node: 'coordinator', shape: 'flag' });
    return flag && past.has('restart', { node: 'coordinator', at: flag.at });
  }),
  says(
    'the coordinator timed out without the vote of @',
    forAll((past, peer) => {
      const timeout = past.all('timerFired', { type: 'deadline' }).at(-1);
      const [vote] = listPresent(past, 'deliver', { type: 'vote', peer });
      const pause = past.all('pause', { node: 'coordinator' });
      return timeout && (!vote || vote.index > timeout.index || pause.length > 0);
    }),
  ),
  says('the coordinator sent its decision to @ again', (past, [peer]) => {
    return listPresent(past, 'send', { type: 'decision', peer }).length > 1;
  }),
  says('it had no acknowledgement from @', (past, [peer]) => {
    return listPresent(past, 'send', { type: 'decision', peer }).length > 1;
  }),
  says('@ timed out in doubt,? and aborted', forAll(hasQuit)),
  says('@ timed out in doubt and aborted, although the decision was commit', (past, words) => {
    return forAll(hasQuit)(past, words) && listDecisions(past)[0] === 'commit';
  }),
  says(`the outcome is split: ${OUTCOME}, but ${OUTCOME}`, (past, [a, first, b, second]) => {
    return hasOutcome(past, a, first) && hasOutcome(past, b, second);
  }),
  says(
    'all participants (committed|aborted)(?: transaction \\d+)?(, but the next one waits)?',
    (past, [verb, waits]) => {
      return hasOutcome(past, 'P1, P2, P3', verb) && (!waits || findOpenCall(past, 'coordinator'));
    },
  ),
  says(`@ (?:is|are) blocked in doubt(?:, but ${OUTCOME})?`, (past, [blocked, others, verb]) => {
    const isBlocked = (node: string) => {
      const isAway = getStatus(past, 'coordinator') !== 'up' || isCut(past, node, 'coordinator');
      return isAway && did('yes', past, node) && isUndecided(past, node);
    };
    return listNames(blocked).every(isBlocked) && hasOutcome(past, others, verb);
  }),
  says(
    '\\w+ voted yes, and the coordinator crashed before (?:it decided|its % reached \\w+)',
    (past, [decision]) => {
      return getStatus(past, 'coordinator') === 'down' && listDecisions(past)[0] === decision;
    },
  ),
  says(`(?:${OUTCOME}, but )?@ ha(?:s|ve) not decided(?: yet)?`, (past, [others, verb, list]) => {
    const undecided = PARTICIPANTS.filter((node) => isUndecided(past, node));
    return hasOutcome(past, others, verb) && undecided.join() === listNames(list).join();
  }),
];

function toContent(value: unknown): string {
  return String(value).replace(/^\d+:/, '');
}

/** Lists the calls that succeeded with a value, with the indexes of their begin and end. */
function listCalls(past: LessonPast, type: string, value?: string) {
  return past.all('end', { type, why: 'ok' }).flatMap((end) => {
    const [begin = end] = past.all('begin', { node: end.node, n: end.n });
    const own = String((type === 'read' ? end : begin)['value']);
    return value === undefined || own === value ? { own, begin: begin.index, end: end.index } : [];
  });
}

function isReadAfter(type: string): Sentence[1] {
  return (past, [value, other]) =>
    listCalls(past, 'read', value).some(({ begin }) => {
      return value !== other && listCalls(past, type, other).some(({ end }) => end < begin);
    });
}

function describeLastWrite(past: LessonPast): string {
  const begin = past.all('begin', { type: 'write' }).at(-1);
  if (!begin) return 'nothing is written';
  const [end] = past.all('end', { node: 'writer', n: begin.n });
  const state = !end ? 'is under way' : end.why === 'ok' ? 'completed' : 'was interrupted';
  return `the write of ${begin['value']} ${state}`;
}

/** Checks each clause of a list such as "R1 and R3 have 0, and R2 has 1". */
function checkCopies(
  verb: string,
  isTrue: (past: LessonPast, node: string, value: string) => unknown,
): Sentence {
  const clause = `(R\\d(?:(?:, | and )R\\d)*) ${verb} (\\w+)`;
  return says(`((?:${clause}(?:, and |, | and )?)+)`, (past, [whole = '']) =>
    [...whole.matchAll(new RegExp(clause, 'g'))].every(([, list, value = '']) => {
      return listNames(list).every((node) => isTrue(past, node, value));
    }),
  );
}

function countReplies(past: LessonPast, node: string): number {
  const sends = past.all('send', { node }).filter(({ request }) => request !== '');
  const replies = past.all('deliver', { node, request: sends.at(-1)?.request });
  return new Set(replies.map(({ peer }) => peer)).size;
}

export const QUORUM_SENTENCES: readonly Sentence[] = [
  ...states(
    'a write completes when two of them have acknowledged it',
    'the (?:newest version|first reply) wins',
    'a read may return a value only when two replicas have it',
    'the read had returned without waiting for this',
    'nothing is sent again',
  ),
  says('the other two replicas are a majority', (past) => {
    const replicas = ['R1', 'R2', 'R3'].filter((node) => getStatus(past, node) === 'up');
    return replicas.filter((node) => !isCut(past, node, 'reader')).length === 2;
  }),
  says('one replica need not overlap a write’s quorum', (past) => past.variant === 'read-one'),
  says('(?:that is not linearizable|an earlier read was stale)', (past) =>
    past.violated.includes('linearizable'),
  ),
  says('the writer sent % to all three replicas', (past, [value]) => {
    return past.all('begin', { type: 'write' }).some((one) => String(one['value']) === value);
  }),
  says(
    'the reader (?:began to write|sent) % (?:back|to R\\d, to repair its copy)',
    (past, [value]) => {
      const stores = past.all('send', { node: 'reader', type: 'store' });
      return stores.some((one) => toContent(one['value']) === value);
    },
  ),
  says('a read returned %', (past, [value]) => listCalls(past, 'read', value).length > 0),
  says('the write of % completed', (past, [value]) => listCalls(past, 'write', value).length > 0),
  says(
    '@, a quorum, had acknowledged it',
    forAll((past, peer) => past.has('deliver', { node: 'writer', peer })),
  ),
  says('a read returned % after the write of % had completed', isReadAfter('write')),
  says('a read returned % after an earlier read had returned %', isReadAfter('read')),
  says('the write of % had not reached this quorum', (past, [value]) => {
    const copies = past.all('deliver', { type: 'copy' });
    return copies.some((one) => toContent(one['value']) !== value);
  }),
  checkCopies('replied', (past, peer, value) => {
    const copies = past.all('deliver', { type: 'copy', peer });
    return copies.some((one) => toContent(one['value']) === value);
  }),
  checkCopies('ha(?:s|ve)', (past, node, value) => {
    return toContent(past.readContext(node, 'replica')['value']) === value;
  }),
  says('(.*), and (?:the last read returned %|no read returned)', (past, [write, value]) => {
    return write === describeLastWrite(past) && listCalls(past, 'read').at(-1)?.own === value;
  }),
  says('that read began before the write completed', (past) => {
    const [read, write] = ['read', 'write'].map((type) => listCalls(past, type).at(-1));
    return read && write && read.begin < write.end;
  }),
  says(
    '@ (?:had )?(?:lost (?:a value|its count of versions) in a crash|crashed before it replied)',
    forAll((past, node) => listAmong(past, ['crash'], node).length > 0),
  ),
  says('the write and the read are both stuck', (past) => {
    return findOpenCall(past, 'writer') && findOpenCall(past, 'reader');
  }),
  says(
    '(a read|the write of \\w+) is stuck(?:: it has (no|\\d) repl(?:y|ies), and needs [12])?',
    (past, [name, replies]) => {
      const node = name === 'a read' ? 'reader' : 'writer';
      return (
        findOpenCall(past, node) &&
        (!replies || countReplies(past, node) === (Number(replies) || 0))
      );
    },
  ),
];
