/** Lessons cite the 2012 manual, so they must point out calls that were added later. */
import { expect, it } from 'vitest';
import { FAMILY } from '../family.ts';

it.each(['get_remove', 'remove_if'])(
  'a lesson that uses %s names the version that added it',
  (call) => {
    // A picture's label templates cover calls that the lesson never makes.
    const using = FAMILY.lessons.filter((lesson) =>
      JSON.stringify({ ...lesson, picture: null }).includes(call),
    );
    expect(using.length).toBeGreaterThan(0);
    const silent = using.filter(({ footnote = '' }) => {
      return !footnote.includes(`\`${call}\``) || !footnote.includes('version 1.0');
    });
    expect(silent.map(({ id }) => id)).toEqual([]);
  },
);
