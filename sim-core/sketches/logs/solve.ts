/** The answer key of sketched Raft logs. Its questions do not depend on their answers. */
import { majoritySize } from '../../base/random/integers.ts';
import { getItem } from '../../base/checked.ts';
import { count, formatList } from '../../base/text/format.ts';
import type { AnswerKey, Cell, Question, QuestionRow } from '../notation/answer-key.ts';
import { findSafety, holdElection, listFutureLeaders } from './elections.ts';
import type { Election, Threat } from './elections.ts';
import { countShared, getLastTerm } from '../notation/logs.ts';
import type { Log, Logs, Topic } from '../notation/logs.ts';
import { judgeLogs, judgeSome, type Verdict } from './rules.ts';
import { tellRun } from './tell-run.ts';
import { describeEnd, describeEntry, nameServer, nameServers } from './words.ts';

export function solveLogs(logs: Logs): AnswerKey {
  const verdict = judgeLogs(logs);
  const builders: Readonly<Record<Topic, () => Question>> = {
    votes: () => askVotes(logs),
    safe: () => askSafe(logs),
    possible: () => askPossible(logs, verdict),
    each: () => askEach(logs),
  };
  const questions = logs.asked.map((topic) => builders[topic]());
  return {
    givens: listGivens(logs),
    questions: questions.filter(({ rows }) => rows.length > 0),
    notes: listNotes(logs, verdict),
  };
}

/** Returns the id of the cell that explains a server's row, if there is one. */
export function findServerCell(logs: Logs, server: number): string | null {
  const { name, isDown } = getItem(logs.servers, server);
  if (logs.asked.includes('votes') && !isDown) return `wins ${name}`;
  if (logs.asked.includes('each') && server !== logs.leader) return `occurs ${name}`;
  return logs.asked.find((topic) => topic === 'safe' || topic === 'possible') ?? null;
}

function listGivens(logs: Logs): string[] {
  const { servers, firstIndex, leader, term, asked } = logs;
  const majority = majoritySize(servers.length);
  const givens = [`The cluster has ${count(servers.length, 'server')}. A majority is ${majority}.`];
  if (firstIndex > 1) givens.push(`All servers have the same entries before index ${firstIndex}.`);
  if (leader !== null) {
    givens.push(`${nameServer(logs, leader)} won the latest term${term ? `, ${term}` : ''}.`);
  } else if (term !== null) givens.push(`The latest term is ${term}.`);
  const down = servers.filter(({ isDown }) => isDown).map(({ name }) => name);
  if (down.length > 0) {
    const verb = down.length === 1 ? 'is' : 'are';
    givens.push(`${formatList(down)} ${verb} down and cannot vote, but may restart later.`);
  }
  if (asked.includes('votes') || asked.includes('safe')) {
    givens.push('The next election has a new term, and no log changes before it.');
  }
  if (term === null && (asked.includes('possible') || asked.includes('each'))) {
    givens.push('A leader may have left no entry of its own term.');
  }
  return givens;
}

function askVotes(logs: Logs): Question {
  const options = logs.servers.map(({ name }) => name);
  const rows = logs.servers.flatMap(({ name, isDown }, server): QuestionRow | [] => {
    if (isDown) return [];
    const election = holdElection(logs, server);
    const focus = { on: 'candidate', server } as const;
    const reason = explainElection(logs, server, election);
    const voters = election.voters.map((voter) => nameServer(logs, voter));
    const wins = { is: 'yes-no', value: election.isWon } as const;
    const votes = { is: 'set', value: voters, options } as const;
    const cells = [
      { id: `wins ${name}`, name: `Can ${name} win?`, answer: wins, reason, focus },
      { id: `votes ${name}`, name: `Votes for ${name}`, answer: votes, reason, focus },
    ];
    return { label: name, cells };
  });
  const ask = 'Can each server win the next election, and who would vote for it, itself included?';
  return { ask, columns: ['Can win', 'Votes'], rows, listsReasons: false };
}

/** How a voter's log compares with the candidate's, in the order of the explanation. */
const GROUNDS = [
  'an empty log',
  'an earlier last term',
  'the same last term and a shorter log',
  'the same last term and an equally long log',
  'the same last term and a longer log',
  'a later last term',
] as const;

function findGround(logs: Logs, voter: Log, candidate: Log): (typeof GROUNDS)[number] {
  if (voter.length === 0 && logs.firstIndex === 1) return 'an empty log';
  const lead = getLastTerm(voter) - getLastTerm(candidate);
  if (lead !== 0) return lead < 0 ? 'an earlier last term' : 'a later last term';
  if (voter.length === candidate.length) return 'the same last term and an equally long log';
  return `the same last term and a ${voter.length < candidate.length ? 'shorter' : 'longer'} log`;
}

function explainElection(logs: Logs, candidate: number, { voters, refusers }: Election): string {
  const { name, log } = getItem(logs.servers, candidate);
  const explain = (servers: readonly number[], one: string, many: string): string[] =>
    GROUNDS.flatMap((ground) => {
      const group = servers.filter((server) => {
        return findGround(logs, getItem(logs.servers, server).log, log) === ground;
      });
      if (group.length === 0) return [];
      const deed = group.length === 1 ? `${one}, because it has` : `${many}, because they have`;
      return `${nameServers(logs, group)} ${deed} ${ground}.`;
    });
  const others = voters.filter((voter) => voter !== candidate);
  return [
    `${name}’s log ${describeEnd(logs, log)}, and ${name} votes for itself.`,
    ...explain(others, `votes for ${name}`, `vote for ${name}`),
    ...explain(refusers, 'refuses', 'refuse'),
    `${name} gets ${count(voters.length, 'vote')} and needs ${majoritySize(logs.servers.length)}.`,
  ].join(' ');
}

function askSafe(logs: Logs): Question {
  const { safe, threat } = findSafety(logs);
  const value = logs.firstIndex + safe.length - 1;
  const term = safe.length > 0 ? ` (term ${getLastTerm(safe)})` : '';
  const kept =
    value === 0
      ? 'No entry is safe.'
      : `Every server that can ever lead has the entries up to index ${value}${term}.`;
  const cell: Cell = {
    id: 'safe',
    name: 'Last safe index',
    answer: { is: 'integer', value },
    reason: `${kept} ${threat ? explainThreat(logs, threat) : explainRest(logs, safe.length)}`,
    focus: { on: 'safe' },
  };
  const ask =
    'An entry is safe if no future leader can overwrite it, however the run continues. ' +
    'What is the index of the last safe entry (0 if there is none)?';
  return { ask, columns: [], rows: [{ label: '', cells: [cell] }], listsReasons: true };
}

/** An entry that is neither safe nor under threat follows a hole. */
function explainRest(logs: Logs, length: number): string {
  const longer = logs.servers.find(({ log }) => log.length > length);
  if (!longer) return 'No log has another entry.';
  return `${longer.name}’s later entries do not count, because they follow a hole.`;
}

function explainThreat(logs: Logs, { offset, term, holders, rival }: Threat): string {
  const name = nameServer(logs, rival.server);
  const isOnMajority = holders.length >= majoritySize(logs.servers.length);
  const where = isOnMajority ? 'on a majority' : `only on ${nameServers(logs, holders)}`;
  const fact = `The entry of term ${term} at index ${logs.firstIndex + offset} is ${where}`;
  if (rival.after === null) {
    const { isWon } = holdElection(logs, rival.server);
    const servers = logs.servers.map((server) => ({ ...server, isDown: server.isDown && isWon }));
    const names = nameServers(logs, holdElection({ ...logs, servers }, rival.server).voters);
    const subject = isWon ? name : `once all servers are up, ${name}`;
    const win = `${subject} can win without it, with the votes of ${names}, and overwrite it`;
    return `${fact}, ${isOnMajority ? 'but' : 'and'} ${win}.`;
  }
  const leader = getItem(logs.servers, rival.after.leader);
  const follower = nameServer(logs, rival.after.follower);
  const entry = describeEntry(logs, leader.log, rival.after.offset);
  return (
    `${fact}. ${name} lacks it, and cannot win yet. However, ${leader.name} can lead, replace ` +
    `the end of logs such as ${follower}’s with ${entry}, and crash. ` +
    `${name} can then win and overwrite the entry.`
  );
}

function askPossible(logs: Logs, verdict: Verdict): Question {
  const ask = 'Could all these logs occur together in Raft?';
  const answer = toAnswer(verdict, [...logs.servers.keys()]);
  const reason = verdict === 'possible' ? tellRun(logs) : answer.reason;
  const cell = { id: 'possible', name: ask, ...answer, reason };
  return { ask, columns: [], rows: [{ label: '', cells: [cell] }], listsReasons: true };
}

function askEach(logs: Logs): Question {
  const { leader } = logs;
  const rows = logs.servers.flatMap(({ name }, server): QuestionRow | [] => {
    if (server === leader) return [];
    const kept = leader === null ? [server] : [leader, server];
    const answer = toAnswer(judgeSome(logs, kept), kept);
    const cell = { id: `occurs ${name}`, name: `Could ${name}’s log occur?`, ...answer };
    return { label: name, cells: [cell] };
  });
  const ask =
    leader === null
      ? 'Could each log occur, taken on its own?'
      : `Could each log occur beside ${nameServer(logs, leader)}’s, whatever other servers hold?`;
  return { ask, columns: [], rows, listsReasons: false };
}

function toAnswer(verdict: Verdict, servers: readonly number[]): Omit<Cell, 'id' | 'name'> {
  if (typeof verdict !== 'string') {
    const focus = { on: 'rule', servers, places: verdict.places } as const;
    return { answer: { is: 'yes-no', value: false }, reason: verdict.reason, focus };
  }
  const focus = { on: 'rule', servers, places: [] } as const;
  if (verdict === 'unknown') {
    const reason = 'The logs break none of the rules, but the search found no run that gives them.';
    return { answer: { is: 'unknown' }, reason, focus };
  }
  const reason =
    servers.length === 1
      ? 'The log has no hole, and its terms never fall.'
      : 'The logs match wherever they share a term, and each term’s leader could get a majority.';
  return { answer: { is: 'yes-no', value: true }, reason, focus };
}

function listNotes(logs: Logs, verdict: Verdict): string[] {
  const { asked, servers, firstIndex } = logs;
  if (!asked.includes('votes') && !asked.includes('safe')) return [];
  if (typeof verdict !== 'string') {
    const caveat = 'Raft cannot produce these logs, so its guarantees do not apply to them.';
    return [asked.includes('possible') ? caveat : `${caveat} ${verdict.reason}`];
  }
  const leaders = listFutureLeaders(logs).map(({ server }) => getItem(servers, server).log);
  const doomed = servers.flatMap(({ name, log }) => {
    const kept = Math.max(...leaders.map((leader) => countShared(log, leader)));
    return kept < log.length ? `${name}’s entries from index ${firstIndex + kept}` : [];
  });
  if (doomed.length === 0 || !asked.includes('safe')) return [];
  return [`No future leader has ${formatList(doomed)}, so they can never be committed.`];
}
