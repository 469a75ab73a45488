/** The generated sentences of a lesson's captions, each with a check against the raw trace. */
import { formatMargin } from '../../../../sim-core/base/time.ts';
import type { FlatEvent, RunPast, Statement } from './run-past.ts';

/** `@` stands for a node or a thread. A sentence starts a caption or follows another. */
function says(sentence: string, isTrue: Statement[1]): Statement {
  return [
    new RegExp(`(?:^|\\. |Also: )${sentence.replaceAll('@', '(?:[Tt]he )?([\\w-]+(?: \\d)?)')}`),
    isTrue,
  ];
}

function listOwn(events: readonly FlatEvent[], actor?: string): FlatEvent[] {
  return events.filter(({ node, part }) => node === actor || part === actor);
}

function happens(kind: string, filter: Record<string, string> = {}): Statement[1] {
  return (past, [actor]) => listOwn(past.now(kind, filter), actor).length > 0;
}

function isInTerm(kind: string): Statement[1] {
  return (past, [node, term]) => past.now(kind, { node, term: Number(term) }).length > 0;
}

function hasFate(kind: string, filter: Record<string, string> = {}): Statement[1] {
  return (past, [peer, node]) => past.now(kind, { peer, node, ...filter }).length > 0;
}

function findStatus(past: RunPast, node?: string): unknown {
  const changes = ['crash', 'restart', 'pause', 'resume'].flatMap((kind) =>
    past.all(kind, { node }),
  );
  return changes.sort((a, b) => a.index - b.index).at(-1)?.['kind'];
}

/** Lists the inputs in the chains of causes of the present events. */
function listInputs(past: RunPast, kind: string, actor?: string): FlatEvent[] {
  return listOwn(past.listCauses(), actor).filter((one) => one['kind'] === kind);
}

/** A call's name may have a key with a dot, but no sentence. */
const CALL = '@’s (?:[^.]|\\.\\S)*?';

/** These must also be true for as long as their caption is on the screen. */
export const LASTING: readonly Statement[] = [
  says(`${CALL} (?:still waits|waits too|waits)\\.`, (past, [actor]) => {
    return listOwn(past.all('begin'), actor).some(({ node, n }) => !past.has('end', { node, n }));
  }),
  says('@ called @, which is down', (past, [, node]) => findStatus(past, node) === 'crash'),
  says('@ called @, which is paused', (past, [, node]) => findStatus(past, node) === 'pause'),
  says('@ is paused[.,]', (past, [node]) => findStatus(past, node) === 'pause'),
  says('No link is cut any more', (past) => {
    return (past.all('heal').at(-1)?.index ?? -1) > (past.all('partition').at(-1)?.index ?? -1);
  }),
];

export const STATEMENTS: readonly Statement[] = [
  ...LASTING,
  says('@ (?:crashed|exited)[.,]', happens('crash')),
  says('@ restarted\\.', happens('restart')),
  says('@ resumed\\.', happens('resume')),
  // In a reason, the same words tell of a partition that started earlier.
  [/^A (?:one-way )?partition (?:separates|starts)/, (past) => past.now('partition').length > 0],
  says(`${CALL} (?:succeeds|completes|returns)\\b`, happens('end', { why: 'ok' })),
  says(`${CALL} fails\\b`, happens('end', { why: 'fail' })),
  says(`${CALL} ends with an unknown outcome`, happens('end', { why: 'info' })),
  says(`${CALL} returns (\\d+)\\.`, (past, [actor, value = '']) => {
    return listOwn(past.now('end'), actor).some(({ data }) => JSON.stringify(data).includes(value));
  }),
  says(`${CALL} has started`, (...all) => happens('begin')(...all) || happens('command')(...all)),
  says(`${CALL} is sent again`, (past, [node]) => {
    return past.now('send', { node }).some(({ type, request }) => {
      return past.all('send', { node, type, request }).some(({ at }) => at < past.at);
    });
  }),
  says('It took ([\\d.,]+ \\S+?)[,.]', (past, [time]) => {
    const begins = past.now('end').flatMap(({ node, n }) => past.all('begin', { node, n }));
    return begins.some(({ at }) => formatMargin(past.at - at) === time);
  }),
  says('(?:It took .*, until )?@ (?:had received .*?|heard) from @\\.', (past, [actor, peer]) => {
    return listInputs(past, 'deliver', actor).some((one) => one.peer === peer);
  }),
  says('@’s [^.]* had fired', (past, [actor]) => listInputs(past, 'timerFired', actor).length > 0),
  says('@ had just started', (...all) => happens('start')(...all) || happens('restart')(...all)),
  says('@ sent .*” to @', (past, [actor, to]) => {
    return listOwn(past.now('send'), actor).some((one) =>
      [one.peer, one.peerPart].includes(to ?? ''),
    );
  }),
  says('@ became a candidate in \\w+ (\\d+)', isInTerm('stands')),
  says('@ (?:became the leader in|started) \\w+ (\\d+)', isInTerm('leads')),
  says('@ stepped down as the leader of \\w+ (\\d+)', isInTerm('resigns')),
  says('@’s .*” to @ is (?:lost|dropped)', hasFate('lose')),
  says('@’s .*” to @ is lost\\. The network dropped', hasFate('lose', { why: 'loss' })),
  says('@’s .*” to @ is duplicated', hasFate('duplicate')),
  says('(?:Your edit drops|You dropped) @’s .*” to @', hasFate('lose', { why: 'you' })),
];
