/**
 * The jobs and lists of a live ring. Its trace has only the recent past, so they are read from the
 * record's state and from each member's history of jobs. Both survive a crash.
 */
import type { RepairedMember, RingRecord } from '../../../../scenarios/ring/protocol/shown-data.ts';
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import { getPartFields, read, type Shape } from '../../../model/shapes/shape.ts';

export interface LiveRing {
  /** The current list, the list that clients want, and the participants of the latest round. */
  readonly members: readonly string[];
  readonly wanted: readonly string[];
  readonly taking: readonly string[];
  /** Number of jobs so far. */
  readonly jobs: number;
  /** The jobs without a recorded result. */
  readonly unfinished: readonly number[];
  /** For the latest and the unfinished jobs, in order: the member of each completed execution. */
  readonly runners: ReadonlyMap<number, readonly string[]>;
  readonly isRecordDown: boolean;
}

const RECORD = {
  of: ['string'],
  wanted: ['string'],
  taking: ['string'],
  jobs: 'number',
  done: 'number',
  missing: ['number'],
  answers: { '*': 'string' },
} satisfies Shape<RingRecord>;

const HISTORY = { history: ['number'] } satisfies Shape<RepairedMember>;

/** Returns null for a lesson's ring, whose members keep no history. */
export function readLiveRing({ nodes }: Moment, memberPart: string): LiveRing | null {
  const listParts = (wanted: string) =>
    nodes.flatMap(({ name, down, state }) => {
      const part = state?.parts.find((one) => one.name === wanted);
      return part ? { name, down, fields: getPartFields(part) } : [];
    });
  const members = listParts(memberPart).filter(({ fields }) => 'history' in fields);
  const [server] = listParts('record');
  if (members.length === 0 || !server) return null;
  const { of, wanted, taking, jobs, done, missing, answers } = read(RECORD, server.fields['state']);
  const unfinished = [...missing, ...Array.from({ length: jobs - done }, (_, n) => done + n + 1)];
  const numbers = [...unfinished, ...Object.keys(answers).map(Number)].sort((a, b) => a - b);
  const runners = new Map(numbers.map((job): [number, string[]] => [job, []]));
  for (const { name, fields } of members)
    for (const job of read(HISTORY, fields).history) runners.get(job)?.push(name);
  // A history may have forgotten a job that the record still knows.
  for (const [job, names] of runners)
    if (names.length === 0 && answers[job]) names.push(answers[job]);
  return { members: of, wanted, taking, jobs, unfinished, runners, isRecordDown: server.down };
}
