/**
 * A family's `claims.txt`: the page's wording of each claim when it holds and when it is violated.
 * Authors use it to check that a new claim reads well.
 */
import { describeVerdict } from '../../app/model/text/claim-text.ts';
import type { Family } from '../../sim-core/lesson/family.ts';

export function claimWordingPath({ id }: Family): string {
  return `scenarios/${id}/claims.txt`;
}

export function printClaimWording({ lessons, guide }: Family): string {
  const kinds = new Map(lessons.flatMap(({ claims }) => claims.map((one) => [one.name, one.kind])));
  const entries = [...kinds].map(([claim, kind]) => {
    const [holds, violated] = (['holds', 'violated'] as const).map((outcome) =>
      describeVerdict({
        claim,
        kind,
        outcome,
        sentence: '(the verdict’s sentence)',
        premises: 1,
        happened: guide.happened?.[claim],
        didNotHappen: guide.didNotHappen?.[claim],
        words: guide.claims?.[claim],
      }),
    );
    return `${kind} ${claim} | ${holds} | ${violated}\n`;
  });
  return ['# claim | when it holds | when it is violated\n', ...entries.toSorted()].join('');
}
