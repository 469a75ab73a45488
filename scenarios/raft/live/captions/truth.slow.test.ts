/**
 * Statements in the captions of random runs, checked against the trace of an ordinary run. The
 * checks share no code with the narrator.
 */
import { expect, test } from 'vitest';
import { separates } from '../../../../sim-core/network/partitions.ts';
import { prepareRun } from '../../../../sim-core/run/prepare.ts';
import { runCluster } from '../../../../sim-core/run/run.ts';
import { byDepth } from '../../../../sim-core/testing/depth.ts';
import { openMoments } from '../../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../../sim-core/trace/spans.ts';
import { openTrace, type Trace } from '../../../../sim-core/trace/trace.ts';
import { raft } from '../system.ts';
import { toScenario } from '../../../shared/live/system.ts';
import {
  createDraw,
  drawParameters,
  playAtRandom,
  startLive,
  unwrap,
} from '../../../shared/live/testing/play.ts';

const scenario = toScenario(raft);

function openFacts(trace: Trace) {
  const all = Array.from({ length: trace.length }, (_, index) => trace.event(index));
  const getMoment = openMoments(trace, computeSpans(trace));
  return function getFacts(at: number) {
    const { nodes, partitions, operations, event } = getMoment(trace.lastBefore(at));
    const node = (name) => nodes.find((one) => one.name === name);
    const role = (name) => node(name).state.parts[0]?.value;
    const state = (name) => node(name).state.parts[0].context;
    const isUp = (name) => !node(name).down && !node(name).paused;
    const isCut = (a, b) => partitions.some(({ wall }) => separates(wall, a, b));
    const voters = (name) => state(name).configuration.voters;
    const reached = (name) => voters(name).filter((one) => isUp(one) && !isCut(name, one)).length;
    const list = (type, name = '') =>
      all.filter((one) => one.type === type && one.index <= event && one.node.startsWith(name));
    const terms = (type, name = '') => list(type, name).map(({ data }) => String(data.term));
    const leaders = nodes.filter(({ name }) => role(name) === 'leader');
    return {
      node,
      role,
      state,
      isCut,
      voters,
      reached,
      list,
      terms,
      leaders,
      operations,
      getFacts,
    };
  };
}

type Facts = ReturnType<ReturnType<typeof openFacts>>;
type Check = (facts: Facts, ...words: string[]) => boolean;

function isWrite({ command }, client: string, value: string): boolean {
  return command?.clientId === client && command.command.value === value;
}

function countVotes(facts: Facts, candidate: string, term: number): number {
  const votes = facts.list('RequestVoteReply').filter(({ kind, peer, data }) => {
    return kind === 'send' && peer === candidate && data.term === term && data.voteGranted;
  });
  return 1 + new Set(votes.map(({ node }) => node)).size;
}

/** Reads the facts, because a server that is down has no state. */
function getLastIndex(facts: Facts, name: string): number {
  const changes = [...facts.list('appended', name), ...facts.list('installed', name)];
  return changes.sort((a, b) => a.index - b.index).at(-1)?.data.index ?? 0;
}

const CHECKS: [RegExp, Check][] = [
  [
    /(S\d) (?:still )?leads term (\d+)/,
    (f, name, term) => f.role(name) === 'leader' && f.state(name).currentTerm === +term,
  ],
  [
    /(S\d)(?:, still| (?:still )?leads term \d+\W+(?:but it|It)) reaches (?:only )?(\d) of (\d)/,
    (f, name, part, all) => f.reached(name) === +part && f.voters(name).length === +all,
  ],
  [
    /(\d) servers(?: \w+ running)?, (?:and|in which) [a-z ]+ (\d)\./,
    (_, all, needed) => +needed === Math.floor(+all / 2) + 1,
  ],
  [/(\w+)(?:,|, which)? is down/, (f, name) => f.node(name).down],
  [/([ABS]\d?)(?:, which)? is paused/, (f, name) => f.node(name).paused],
  [/separates (\w) from (?:the leader, )?(S\d)/, (f, a, b) => f.isCut(a, b)],
  [/the leader, (S\d)/, (f, name) => f.role(name) === 'leader'],
  [/(S\d), no longer leads/, (f, name) => f.role(name) !== 'leader'],
  [/x is now (\w+)\./, (f, value) => f.leaders.some(({ name }) => f.state(name).state === value)],
  [/There is no leader/, (f) => f.leaders.length === 0],
  [
    /(S\d) timed out and asks? for votes in term (\d+)/,
    (f, name, term) => f.role(name) === 'candidate' && f.state(name).currentTerm === +term,
  ],
  [
    /(S\d)(?: timed out, but)? cannot win/,
    (f, name) => 2 * f.reached(name) <= f.voters(name).length,
  ],
  [
    /(S\d) won term (\d+) with (\d)/,
    (f, name, term, votes) =>
      f.terms('leads', name).includes(term) && countVotes(f, name, +term) >= +votes,
  ],
  [/(S\d) stepped down .*? term (\d+)/, (f, name, term) => f.terms('resigns', name).includes(term)],
  [
    /split vote: .*?(S\d) have (one|two|three) /,
    (f, name, votes) =>
      ['one', 'two', 'three'][countVotes(f, name, f.state(name).currentTerm) - 1] === votes,
  ],
  [
    /(\w)’s write of (\d+) is committed/,
    (f, client, value) => f.list('applied').some(({ data }) => isWrite(data, client, value)),
  ],
  [
    /(\w)’s write of (\d+) is committed.* until (\d) of/,
    (f, client, value, copies) => {
      const stored = f.list('appended').filter(({ data }) => isWrite(data, client, value));
      return new Set(stored.map(({ node }) => node)).size >= +copies;
    },
  ],
  [
    /(\w)’s (?:write of (\d+)|read) (?:still )?waits/,
    (f, client, value) =>
      f.operations.some((one) => one.node === client && one.args.value === value),
  ],
  [
    /(\w)’s read returned (\d+)/,
    (f, client, value) => f.list('read', client).findLast(({ why }) => why).data.value === value,
  ],
  [
    /(S\d) deleted .* from entry (\d+) on/,
    (f, name, index) => f.list('truncated', name).some(({ data }) => data.index === +index),
  ],
  [/(S\d) had missed .*?(\d+) of the log/, (f, name, last) => getLastIndex(f, name) >= +last],
  [
    /(S\d)(?: timed out and asks for pre-votes|’s pre-vote failed)/,
    (f, name) => f.role(name) === 'preCandidate',
  ],
  [
    /(S\d) passed the pre-vote and asks? for votes in term (\d+)/,
    (f, name, term) => {
      const grants = f.list('PreVoteReply').filter(({ kind, peer, data }) => {
        return kind === 'send' && peer === name && data.nextTerm === +term && data.voteGranted;
      });
      return f.role(name) === 'candidate' && 2 * (grants.length + 1) > f.voters(name).length;
    },
  ],
  [
    /(S\d)’s pre-vote failed.* (S\d) refused, because (.*)/,
    (f, name, voter, why) =>
      f.list('PreVoteReply', voter).some(({ kind, peer, data, at }) => {
        if (kind !== 'send' || peer !== name || data.voteGranted) return false;
        const then = f.getFacts(at);
        if (why.includes('the leader')) return then.role(voter) === 'leader';
        if (why.includes('heard')) return then.state(voter).led;
        return why.includes('term') === data.term >= data.nextTerm;
      }),
  ],
  [
    /prevented a disruption: (S\d) follows (S\d)/,
    (f, name, leader) => {
      const { nextTerm } = f.list('PreVote', name).findLast(({ kind }) => kind === 'send').data;
      const isKept = [name, leader].every((one) => f.state(one).currentTerm === nextTerm - 1);
      return isKept && f.role(name) === 'follower' && f.role(leader) === 'leader';
    },
  ],
  [
    /disruptive server: (S\d) made the leader (S\d) .* term to (\d+)/,
    (f, name, leader, term) =>
      f.terms('stands', name).includes(term) &&
      f.list('resigns', leader).some(({ at }) => {
        const then = f.getFacts(at);
        return (
          then.state(leader).currentTerm === +term && then.list('leads').at(-1).node === leader
        );
      }),
  ],
  [
    /(S\d) (?:has )?compacted entries 1 to (\d+)/,
    (f, name, last) => f.state(name).firstIndex > +last,
  ],
  [
    /(S\d) lacks entry (\d+), .* 1 to (\d+)/,
    (f, name, next, last) => getLastIndex(f, name) === next - 1 && +next <= +last,
  ],
  [
    /(S\d) installed a snapshot of entries 1 to (\d+).* so (S\d) sent/,
    (f, name, last, leader) =>
      f.list('installed', name).some(({ data }) => data.index === +last) &&
      f
        .list('InstallSnapshot', leader)
        .some(({ peer, data }) => peer === name && data?.lastIndex === +last),
  ],
];

test('no statement about a random run is false', { timeout: byDepth(60_000, 600_000) }, () => {
  const unused = new Set(CHECKS.map(([pattern]) => pattern));
  const wrong: string[] = [];
  for (let seed = 1; seed <= byDepth(30, 200); seed++) {
    const draw = createDraw(seed);
    const variant = raft.bugs[draw(8)]?.id ?? 'correct';
    const player = startLive(scenario, {
      seed,
      variant,
      parameters: drawParameters(scenario, draw),
    });
    // Random actions seldom set up a split vote or a snapshot, so a suggestion comes first.
    for (const { lines, takes } of raft.suggestions[draw(raft.suggestions.length)].steps) {
      player.act(...lines);
      unwrap(player.advance(draw(2 * takes)));
    }
    playAtRandom(player, draw, 25);
    const { cluster, spec } = unwrap(prepareRun([scenario], player.spec));
    const { trace, verdicts } = runCluster(cluster, spec, { record: true });
    const getFacts = openFacts(openTrace(trace));
    const shown = Array.from({ length: 20 }, () => {
      const { narration, at } = unwrap(player.look(raft.starts + draw(spec.ends - raft.starts)));
      return { ...(narration.current ?? narration.intro), at };
    });
    for (const { text, reason, at, claim } of [...player.view.narration.history, ...shown]) {
      const sentences = `${text} ${reason}`;
      const report = (check) => wrong.push(`Seed ${seed} at ${at}: ${sentences} (${check})`);
      if (verdicts.some((one) => one.claim === claim && one.outcome !== 'violated')) report(claim);
      for (const [pattern, check] of CHECKS) {
        const match = pattern.exec(sentences);
        if (!match) continue;
        unused.delete(pattern);
        if (!check(getFacts(at), ...match.slice(1))) report(pattern);
      }
    }
  }
  expect(wrong).toEqual([]);
  expect([...unused]).toEqual([]);
});
