/**
 * Tests of the "make it happen" challenges. Each goal is reachable and does not occur without an
 * edit. Few of the single edits that the tools allow reach it.
 */
import { describe, expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import { createEditChallenge, type EditChallenge } from '../../sim-core/teaching/edit-challenge.ts';
import type { AttemptResult, ToolId } from '../../sim-core/teaching/challenge.ts';
import { chooseShare } from '../../sim-core/testing/depth.ts';
import { SCENARIOS } from '../all.ts';
import { withCachedBuilds } from '../testing/cached-builds.ts';
import { listSingleEdits, type SingleEdit } from '../testing/single-edits.ts';
import { loadAllChallenges, MAKE } from './load.ts';

const message = (tool: 'drop' | 'delay' | 'duplicate', name: string): SingleEdit => {
  const [type = '', number, from = '', to = ''] = name.split(/ (?:from |to )?/);
  const named = { from, to, type, n: Number(number) - 1, copy: 0 };
  return [tool === 'delay' ? { do: tool, by: ms(50), ...named } : { do: tool, ...named }];
};

/** @param at and `until` are in milliseconds. Without `until`, the fault is permanent. */
const outage = (type: 'crash' | 'pause', node: string, at: number, until?: number): SingleEdit => {
  const end = type === 'crash' ? 'restart' : 'resume';
  const recovery: SingleEdit =
    until === undefined ? [] : [{ do: 'fault', at: ms(until), fault: { type: end, node } }];
  return [{ do: 'fault', at: ms(at), fault: { type, node } }, ...recovery];
};

const timer = (node: string) => {
  return { node, part: 'raft', timer: 'electionTimeout', key: '', n: 0 };
};

const collide = (one: string, other: string): Intervention => {
  return { do: 'collide', timers: [timer(one), timer(other)] };
};

interface Attempts {
  readonly solution: SingleEdit;
  /** Known wrong attempts, in the order of their hints. */
  readonly known: readonly SingleEdit[];
  /** Number of single edits that solve the challenge, by tool. */
  readonly single: { readonly [tool in ToolId]?: string };
}

const ATTEMPTS: Readonly<Record<string, Attempts>> = {
  'make/lost-booking': {
    solution: message('drop', 'update 1 from B to server'),
    known: [message('drop', 'get 1 from A to server'), message('drop', 'reply 2 from server to B')],
    single: { drop: '3 of 6' },
  },
  'make/old-price-wins': {
    solution: message('duplicate', 'update 2 from A to server'),
    known: [
      message('duplicate', 'update 3 from A to server'),
      message('delay', 'update 2 from A to server'),
      message('drop', 'update 2 from A to server'),
    ],
    single: { drop: '0 of 8', duplicate: '1 of 8', delay: '0 of 80' },
  },
  'make/a-friend-frees-it': {
    solution: message('drop', 'reply 2 from server to A'),
    known: [
      message('drop', 'remove 1 from A to server'),
      message('duplicate', 'remove 1 from A to server'),
    ],
    single: { drop: '1 of 12', duplicate: '0 of 12' },
  },
  'make/three-is-a-crowd': {
    solution: [collide('S1', 'S2'), collide('S2', 'S3')],
    known: [[collide('S1', 'S2')], [{ do: 'hurry', at: ms(20), ...timer('S3') }]],
    single: { collide: '0 of 93', fire: '0 of 4470' },
  },
  'make/ok-and-gone': {
    solution: message('drop', 'AppendEntries 7 from S3 to S1'),
    known: [
      message('drop', 'ClientRequest 2 from A to S3'),
      message('drop', 'AppendEntries 7 from S3 to S4'),
    ],
    single: { drop: '2 of 340' },
  },
  'make/kill-to-save': {
    solution: outage('crash', 'S5', 450),
    known: [
      outage('crash', 'S1', 450),
      outage('crash', 'S5', 450, 500),
      outage('crash', 'S5', 900),
    ],
    single: { crash: '42 of 776' },
  },
  'make/forgetful-majority': {
    solution: outage('crash', 'N2', 400, 450),
    known: [
      outage('pause', 'N2', 400, 450),
      outage('crash', 'N1', 400, 450),
      outage('crash', 'N2', 300, 350),
      outage('crash', 'N2', 600, 650),
    ],
    single: { 'crash for': '5 of 187' },
  },
  'make/sleeper': {
    solution: outage('pause', 'A', 26, 626),
    known: [outage('crash', 'A', 26), outage('pause', 'A', 26, 226)],
    single: { crash: '0 of 21', 'crash for': '0 of 21', 'pause for': '2 of 63' },
  },
  'make/right-victim': {
    solution: message('drop', 'SYNC 2 from Master to A'),
    known: [
      message('drop', 'SYNC 1 from Master to A'),
      message('drop', 'SYNC 2 from Master to D'),
      message('drop', 'SYNC 2 from Master to B'),
    ],
    single: { drop: '1 of 48' },
  },
};

const challenges = await loadAllChallenges();

describe.each(MAKE.map((one) => [one.card.id, one] as const))('%s', (id, challenge) => {
  const { solution, known } = ATTEMPTS[id]!;

  it('is not solved by the unedited run', () => {
    expect(gradeEdits(challenge, [])).toMatchObject({ solved: false, hint: challenge.hint });
  });

  it('can be solved at par', () => {
    expect(gradeEdits(challenge, solution)).toMatchObject({ solved: true, points: 5, hint: null });
  });

  it('is graded alike however long the run lasts', () => {
    for (const ends of [1, ms(20_000)]) {
      const grade = (edits: SingleEdit) => gradeEdits(challenge, edits, undefined, { ends }).solved;
      expect([grade([]), grade(solution)]).toEqual([false, true]);
    }
  });

  it('has a distinct hint for each known attempt', () => {
    const hints = known.map((change) => gradeEdits(challenge, change).hint);
    expect(hints).toEqual(challenge.known.map(({ hint }) => hint));
    expect(new Set([...hints, challenge.hint]).size).toBe(hints.length + 1);
  });
});

// If none of the single edits solves the challenge, par is two.
it.each(chooseShare('edit challenges', MAKE))(
  '$card.id is solved by few of the possible single edits',
  (challenge) => {
    const { single } = ATTEMPTS[challenge.card.id]!;
    const solutionCounts = Object.keys(single).map((tool) => [
      tool,
      countSolutions(challenge, tool as ToolId),
    ]);
    expect(Object.fromEntries(solutionCounts)).toEqual(single);
  },
);

it('reports an edit that had no effect', () => {
  const [challenge] = MAKE;
  const { sentence } = gradeEdits(challenge!, message('drop', 'update 9 from B to server'));
  expect(sentence).toBe(
    'The seat was not booked twice. The intervention “drop update 9 from B to server” matched ' +
      'nothing in this run.',
  );
});

function gradeEdits(
  challenge: EditChallenge,
  interventions: SingleEdit,
  grader = challenges.find(({ card }) => card.id === challenge.card.id)!,
  end: { readonly ends?: number } = {},
): AttemptResult {
  const { card } = challenge;
  const start = parseLink(card.play.start);
  if (!start.ok) throw new Error(start.error);
  const link = writeLink({ spec: { ...start.value.spec, interventions, ...end }, view: {} });
  const result = grader.grade({ challenge: card.id, link });
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** Counts the single edits that solve the challenge: "3 of 6". */
function countSolutions(challenge: EditChallenge, tool: ToolId): string {
  const start = parseLink(challenge.card.play.start);
  const prepared = start.ok ? prepareRun(SCENARIOS, start.value.spec) : start;
  if (!prepared.ok) throw new Error(prepared.error);
  const { scenario, spec } = prepared.value;
  const changes = listSingleEdits(scenario, spec, tool);
  const grader = createEditChallenge(challenge, withCachedBuilds(scenario));
  const solutions = changes.filter((change) => gradeEdits(challenge, change, grader).solved);
  return `${solutions.length} of ${changes.length}`;
}
