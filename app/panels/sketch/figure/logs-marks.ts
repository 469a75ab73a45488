/** What the figure of sketched logs adds to the entries: a note for each row, and rings. */
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import { getItem } from '../../../../sim-core/base/checked.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { findSafety, holdElection } from '../../../../sim-core/sketches/logs/elections.ts';
import { compareLogs, getLastTerm } from '../../../../sim-core/sketches/notation/logs.ts';
import type { Log, Logs, LogsFocus, Place } from '../../../../sim-core/sketches/notation/logs.ts';
import { judgeLogs } from '../../../../sim-core/sketches/logs/rules.ts';
import type { PictureView } from './picture.ts';

type Ink = 'ink' | 'soft' | 'ok' | 'bad';

interface Note {
  readonly text: string;
  readonly ink: Ink;
}

interface Ring extends Place {
  readonly ink: Ink;
}

export interface LogMarks {
  /** One for each server. */
  readonly notes: readonly Note[];
  readonly rings: readonly Ring[];
  /** The entries to mark as safe. */
  readonly safe: Log;
  /** The servers that the chosen question is not about. */
  readonly faded: readonly number[];
}

/** The notes' column is as wide as this one, so that the figure keeps its size. */
export const LONGEST_NOTE = 'votes: earlier last term';

const NO_NOTE: Note = { text: '', ink: 'soft' };

export function markLogs(logs: Logs, { showsAnswers, focus }: PictureView): LogMarks {
  const notes = logs.servers.map(({ isDown }, server): Note => {
    const roles = [server === logs.leader && 'leader', isDown && 'down'];
    return { ...NO_NOTE, text: roles.filter(Boolean).join(', ') };
  });
  const plain = { notes, rings: [], safe: [], faded: [] };
  if (!showsAnswers) return plain;
  if (focus?.on === 'candidate') return { ...plain, ...markElection(logs, focus.server, notes) };
  if (focus?.on === 'safe') return { ...plain, ...markThreat(logs, notes) };
  if (focus?.on === 'rule') return { ...plain, ...markRule(logs, focus) };
  const verdict = logs.asked.includes('possible') ? judgeLogs(logs) : 'unknown';
  return {
    ...plain,
    ...(logs.asked.includes('votes') && { notes: markWinners(logs, notes) }),
    ...(logs.asked.includes('safe') && { safe: findSafety(logs).safe }),
    ...(typeof verdict !== 'string' && { rings: toRings(verdict.places) }),
  };
}

function markWinners(logs: Logs, given: readonly Note[]): Note[] {
  return logs.servers.map(({ isDown }, server) => {
    if (isDown) return getItem(given, server);
    const { voters, isWon } = holdElection(logs, server);
    const text = `${isWon ? 'can win' : 'cannot win'}: ${count(voters.length, 'vote')}`;
    return { text, ink: isWon ? 'ok' : 'soft' };
  });
}

function markElection(logs: Logs, candidate: number, given: readonly Note[]): Partial<LogMarks> {
  const { voters, isWon } = holdElection(logs, candidate);
  const own = getItem(logs.servers, candidate).log;
  const tally = `${count(voters.length, 'vote')}, needs ${majoritySize(logs.servers.length)}`;
  const notes = logs.servers.map(({ log, isDown }, server): Note => {
    if (server === candidate) return { text: `${isWon ? 'wins' : 'loses'}: ${tally}`, ink: 'ink' };
    return isDown ? getItem(given, server) : describeVote(own, log);
  });
  const rings = logs.servers.flatMap(({ log, isDown }, server) => {
    if (isDown || log.length === 0) return [];
    return { server, offset: log.length - 1, ink: getItem(notes, server).ink };
  });
  return { notes, rings };
}

function describeVote(candidate: Log, voter: Log): Note {
  const order = compareLogs(candidate, voter);
  const isSameTerm = getLastTerm(candidate) === getLastTerm(voter);
  if (order < 0)
    return { text: isSameTerm ? 'refuses: longer log' : 'refuses: later last term', ink: 'bad' };
  if (order === 0) return { text: 'votes: same last entry', ink: 'ok' };
  const isShorter = isSameTerm || voter.length === 0;
  return { text: isShorter ? 'votes: shorter log' : LONGEST_NOTE, ink: 'ok' };
}

function markThreat(logs: Logs, given: readonly Note[]): Partial<LogMarks> {
  const { safe, threat } = findSafety(logs);
  if (threat === null) return { safe };
  const { server: rival, after } = threat.rival;
  const text = after ? 'can overwrite it later' : 'can overwrite it';
  const notes = given.with(rival, { text, ink: 'bad' });
  if (after) notes[after.leader] = { text: 'can cut other logs back', ink: 'ink' };
  const rings = toRings(threat.holders.map((server) => ({ server, offset: threat.offset })));
  return { safe, notes, rings };
}

function markRule(logs: Logs, focus: Extract<LogsFocus, { on: 'rule' }>): Partial<LogMarks> {
  const faded = [...logs.servers.keys()].filter((server) => !focus.servers.includes(server));
  return { faded, rings: toRings(focus.places) };
}

function toRings(places: readonly Place[]): Ring[] {
  return places.map((place) => ({ ...place, ink: 'bad' }));
}
