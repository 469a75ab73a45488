/** Properties that a repaired ring must satisfy under any one or two faults. */
import { createMonitors } from '../../../../sim-core/checkers/claims/claim.ts';
import { TWELVE_HOURS } from '../nodes/clock.ts';
import { twoMemberListsAtWork } from '../claims/claims.ts';
import { MASTER } from '../nodes/messages.ts';
import { ringRecord } from '../nodes/record.ts';
import { observeResults } from '../claims/results.ts';
import { CHANGES, JOBS, type ResizeRun } from './outcome.ts';
import type { RandomRun } from './random-faults.ts';

/** Returns a message for each violated property. */
export function findViolations(resized: ResizeRun, { change, dead, options }: RandomRun): string[] {
  const { events } = resized;
  const problems: string[] = [];
  const { members } = CHANGES[change];
  const clock = { ...TWELVE_HOURS, jobs: JOBS };
  const isReplicated = options.repairs?.record !== undefined;
  const record = isReplicated ? ringRecord({ clock, members, master: MASTER }) : null;
  const recorded = observeResults(record);
  const times = Array.from({ length: JOBS }, () => 0);
  const lists = createMonitors([twoMemberListsAtWork()]);
  for (const event of events) {
    lists.see(event);
    const result = recorded.see(event);
    if (result) times[result.job - 1] = (times[result.job - 1] ?? 0) + 1;
  }
  const [verdict] = lists.verdicts({ events: events.length, cut: false });
  if (verdict?.outcome === 'violated') problems.push(verdict.sentence);
  const jobs = (matches: (n: number) => boolean) =>
    times.flatMap((n, index) => (matches(n) ? [index + 1] : []));
  const twice = jobs((n) => n > 1);
  if (twice.length > 0) problems.push(`recorded twice: ${twice.join(' ')}`);
  if (!canMakeProgress(dead)) return problems;
  const lost = jobs((n) => n === 0);
  if (lost.length > 0) problems.push(`lost: ${lost.join(' ')}`);
  for (const member of CHANGES[change].to) {
    const state = resized.states.get(member) ?? 'dead';
    const isWorking = state === 'idle' || state === 'working';
    if (!dead.includes(member) && !isWorking) problems.push(`${member} is ${state}`);
  }
  return problems;
}

/** True if a majority of the record servers and one Master survive. */
function canMakeProgress(dead: readonly string[]): boolean {
  const servers = dead.filter((node) => node.startsWith('R'));
  const masters = dead.filter((node) => node === MASTER || node === 'Deputy');
  return new Set(servers).size < 2 && new Set(masters).size < 2;
}
