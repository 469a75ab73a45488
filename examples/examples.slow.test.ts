/** Each example is short and correct, and both seeds and the search find its planted bugs. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkRows } from '../sim-core/explore/seeds/check.ts';
import { tallyRuns } from '../sim-core/explore/seeds/tally.ts';
import { chooseShare } from '../sim-core/testing/depth.ts';
import { getVerdict, loadSource } from '../sim-core/testing/authoring/user-protocol.ts';

const files = readdirSync(import.meta.dirname).filter((name) => /^[\w-]+\.ts$/.test(name));
const searched = chooseShare('examples', files);

describe.each(files)('%s', (file) => {
  const source = readFileSync(new URL(file, import.meta.url), 'utf8');
  const { lesson } = loadSource(source).scenario;

  it('is short, and has a correct default variant and a planted bug', () => {
    // Two-phase commit also has to tell its transactions apart.
    const limit = file === 'two-phase-commit.ts' ? 135 : 80;
    expect(source.trimEnd().split('\n').length).toBeLessThan(limit);
    // A lesson opens on its bug.
    const expected = lesson.hasQuestion ? ['violated', 'holds'] : ['holds', 'violated'];
    expect(lesson.variants.map(({ ends }) => ends).slice(0, 2)).toEqual(expected);
  });

  // A seed of the election takes as long as all the seeds of another example.
  if (file === 'election.ts' && !searched.includes(file)) return;

  it.each(lesson.variants)('$id meets its expectations over seeds', (variant) => {
    const protocol = loadSource(source, variant.id);
    const last = searched.includes(file) ? 200 : 40;
    const tally = tallyRuns(protocol.scenario, protocol.spec, { first: 1, last });
    expect(checkRows(lesson, variant.id, tally).filter(({ ok }) => !ok)).toEqual([]);
  });

  if (!searched.includes(file)) return;

  it.each(lesson.variants)('$id meets its expectations in the search', (variant) => {
    const protocol = loadSource(source, variant.id);
    const { reach, findings } = protocol.search({ mostBytes: 400_000_000 });
    expect(reach).toBe('all');
    for (const finding of findings) {
      const { claim, outcome } = finding;
      const expectation = variant.expect[claim];
      const isPlanted = expectation.is !== 'holds' && !expectation.isOptional;
      if (isPlanted && outcome === 'not judged') {
        // A bug that depends on a clock needs a run within the declared times.
        const { violations } = protocol.runJob('guided', { claims: [claim], effort: 0.1 }).report;
        expect(violations).toMatchObject([{ claim }]);
      } else if (isPlanted) {
        const replayed = protocol.replayCounterexample(claim, finding);
        expect(getVerdict(replayed, claim).outcome).toBe('violated');
      } else if (variant.ends === 'holds') {
        const isAboutTheEnd =
          lesson.claims.find(({ name }) => name === claim).kind === 'eventually';
        expect(outcome, claim).toMatch(isAboutTheEnd ? /holds|not judged/ : /holds/);
      }
    }
  });
});
