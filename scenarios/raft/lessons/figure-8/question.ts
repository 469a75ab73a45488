/** Question: an entry is on three of five servers. Is it safe? */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import {
  findDeletions,
  replayLogs,
  serversWith,
  findSpreads,
  type Entry,
  type Spread,
} from '../logs.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** Majority of five servers. */
const MAJORITY = 3;

const SITUATION = prose`An entry has just reached three of the five servers, though the leader may
  not know that yet. The entry may be from an earlier term than the leader’s, and more leaders will
  crash.`;

const PANEL_C = prose`S1 leads term 4, and its entry 2, of term 2, has just reached a third server.
  S5’s entry 2 is of term 3.`;
const ENDING_D = `${PANEL_C} S1 will learn of the three copies and crash, and S5 will campaign.`;

/** The paper's run is fixed, so the question says which faults follow. */
const PAPER_SITUATIONS: Readonly<Record<string, string>> = {
  paper: ENDING_D,
  'paper-d': ENDING_D,
  'paper-e': prose`${PANEL_C} S1 will copy an entry of term 4 to S2 and S3 and crash, and S5 will
    campaign.`,
};

export const question: Question = {
  stop: (run) => run.events[(findMajoritySpread(run)?.event.index ?? Infinity) + 1] ?? null,

  ask: ({ variant }) => ({
    text: PAPER_SITUATIONS[variant] ?? SITUATION,
    choices: [
      { text: 'The entry stays in the log for good', because: 'Three of five are a majority.' },
      {
        text: 'The entry is overwritten before any server applies it',
        because: 'A later leader may not have it.',
      },
      {
        text: 'The entry is overwritten after a server has applied it',
        because: 'Applying an entry does not affect elections.',
        whyNot: 'An entry is applied only once no server without it can win an election.',
        violates: 'committed-entry-overwritten',
      },
    ],
  }),
  sampled,
  rareSeeds: [1004],

  tell(run) {
    const spread = findMajoritySpread(run);
    const { entry = NONE, isOld = false } = spread ?? {};
    const { index, term, value } = entry;
    const logs = replayLogs(run);
    const survives = serversWith(entry, logs).length >= MAJORITY;
    const applied = run.all({ kind: 'fact', type: 'applied', data: { index, term } });
    const appliedCount = new Set(applied.map(({ node }) => node)).size;
    const deletions = survives ? [] : findDeletions(entry, run);
    const last = deletions.at(-1);
    // The deciding log is that of the leader at the time of the last deletion.
    const winner = last
      ? run.before(last).last({ kind: 'fact', type: 'leads' })
      : spread && findNextLeaderWith(spread, run);
    const name = winner?.node ?? '';
    const replacement = logs.get(name)?.get(index)?.value ?? '';
    const won = prose`${name} did not have the entry but was elected anyway, because its last entry
      had a higher term.`;
    return {
      right: survives ? 0 : appliedCount === 0 ? 1 : 2,
      happened: survives
        ? `The write of “${value}” is still in the log at the end.`
        : appliedCount === 0
          ? `The write “${replacement}” overwrites “${value}”, which no server had applied.`
          : prose`The write “${replacement}” overwrites “${value}”, which
            ${count(appliedCount, 'server')} had applied.`,
      because: survives
        ? explainSurvival(run.variant, isOld)
        : `${won} It then overwrote that index from its own log.`,
      decides: winner,
      label: winner ? `${name} is elected${last ? ' without' : ', and has'} “${value}”` : '',
      shows: deletions.find(({ index: at }) => at > (winner?.index ?? 0)) ?? null,
    };
  },

  next: {
    ask: 'Which guarantee is violated?',
    answer:
      'Raft’s guarantee that once a server has applied an entry, no server ever replaces that ' +
      'entry.',
  },
};

const NONE: Entry = { index: 0, term: 0, value: '' };

function explainSurvival(variant: string, isOld: boolean): string {
  if (variant === 'counts-old-terms-behind-a-no-op') {
    return (
      'A newer entry was replicated along with this one. A server that has neither entry cannot ' +
      'win.'
    );
  }
  if (variant === 'paper-e') {
    return prose`S1’s entry of term 4 reached a majority, which committed the entries before it.
      S5’s log ends in term 3, so S2 and S3 deny it their votes.`;
  }
  return isOld
    ? 'Every later leader happened to have the entry. As an entry of an older term, it could ' +
        'still have been replaced.'
    : 'The entry was from the leader’s own term. A server without the entry cannot win against ' +
        'these three.';
}

/**
 * Returns the first election, after the entry reached a majority, of a leader that has the entry.
 */
function findNextLeaderWith({ entry, event }: Spread, run: RunHistory): TraceEvent | null {
  const elections = run.all({ kind: 'fact', type: 'leads' });
  const hasEntry = (election: TraceEvent) => {
    return serversWith(entry, replayLogs(run.before(election))).includes(election.node);
  };
  return elections.find((election) => election.index > event.index && hasEntry(election)) ?? null;
}

/**
 * Returns the moment at which an entry reaches a majority: the first entry of an older term, or
 * else the first of any term. If the entry is deleted and replicated again, returns the last such
 * moment before a server applies it.
 */
function findMajoritySpread(run: RunHistory): Spread | null {
  const spreads = findSpreads(run, MAJORITY);
  const first = spreads.find(({ isOld }) => isOld) ?? spreads[0];
  if (!first) return null;
  const { index, term } = first.entry;
  const applied = run.first({ kind: 'fact', type: 'applied', data: { index, term } });
  const sameEntrySpreads = spreads.filter(({ entry, event }) => {
    const isSame = entry.index === index && entry.term === term;
    return isSame && event.index < (applied?.index ?? Infinity);
  });
  return sameEntrySpreads.at(-1) ?? first;
}
