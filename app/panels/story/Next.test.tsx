import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { Next } from './Next.tsx';

it('puts the fix under a heading of its own, and not under the source’s advice', () => {
  const run = sampleRun({ scenario: 'locks/double-promote', variant: 'release-first', seed: 8436 });
  const sections = renderToStaticMarkup(<Next run={run} />).split('<h3');
  expect(sections.find((one) => one.includes('The lock now allows'))).toContain(
    'The fix: one upgrade at a time',
  );
});
