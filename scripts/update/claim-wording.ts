/**
 * A family's `claims.txt`: how the page words each claim when it holds and when it is violated. An
 * author reads here whether a new claim comes out as English.
 */
import { verdictWords } from '../../app/words/claim-words.ts';
import type { Family } from '../../sim-core/run/family.ts';

export function claimWordingPath({ id }: Family): string {
  return `scenarios/${id}/claims.txt`;
}

export function printClaimWording({ lessons, guide }: Family): string {
  const kinds = new Map(lessons.flatMap(({ claims }) => claims.map((one) => [one.name, one.kind])));
  const entries = [...kinds].map(([claim, kind]) => {
    const [holds, violated] = (['holds', 'violated'] as const).map((outcome) =>
      verdictWords({
        claim,
        kind,
        outcome,
        sentence: '(its own sentence)',
        premises: 1,
        happened: guide.happened?.[claim],
        words: guide.claims?.[claim],
      }),
    );
    return `${kind} ${claim} | ${holds} | ${violated}\n`;
  });
  return ['# claim | when it holds | when it is violated\n', ...entries.toSorted()].join('');
}
