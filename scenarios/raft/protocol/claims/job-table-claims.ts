/**
 * Claim about the replicated job table. It compares the states before and after each entry, which
 * servers report if they take snapshots.
 */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  violated,
  type Claim,
  type ClaimInfo,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';

const JOBS_ARE_FENCED: ClaimInfo = {
  name: 'jobs-are-fenced',
  kind: 'always',
  sentence:
    'A job has one owner, each owner has a new number, and only that owner changes the job.',
  source: 'Kleppmann, How to do distributed locking (2016): fencing tokens',
};

export function jobsAreFenced(): Claim {
  return firstBreach(JOBS_ARE_FENCED, 'A command changed the jobs as it may', () => {
    let last: number = 0;
    let table: Json = {};
    let command: Json = null;
    return {
      eventKinds: ['applied', 'became'],
      state: () => [last, table, command],
      see(event) {
        const applied = readFact(event, 'applied');
        if (applied && last < applied.index)
          command = getFields(applied.command)['command'] ?? null;
        const became = readFact(event, 'became');
        // Every server applies every entry, so only the first to do so counts.
        if (!became || became.index <= last) return null;
        const before = Object.entries(getFields(table));
        last = became.index;
        table = became.state;
        for (const [name, job] of before) {
          const problem = findProblem(job, getFields(table)[name] ?? null, command);
          if (problem) return violated(`Entry ${last} ${problem} ${name}.`, [event.index]);
        }
        return before.length > 0 ? 'fine' : null;
      },
    };
  });
}

function findProblem(from: Json, to: Json, command: Json): string | null {
  const before = getFields(from);
  const after = getFields(to);
  const changes = (field: string): boolean => before[field] !== after[field];
  if (before['result'] !== null && changes('result')) return 'replaces the result of';
  const isFromOwner = getFields(command)['assignment'] === before['assignment'];
  if (!isFromOwner && (changes('step') || changes('result')))
    return 'is not from the current assignment, but changes the progress of';
  const growth = Number(after['assignment']) - Number(before['assignment']);
  const hasNewOwner = changes('worker') && after['worker'] !== null;
  if (growth < (hasNewOwner ? 1 : 0)) return 'reuses an assignment number of';
  return hasNewOwner && before['worker'] !== null ? 'names a second owner of' : null;
}
