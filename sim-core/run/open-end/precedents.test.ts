import { expect, it } from 'vitest';
import { readPrecedents } from './precedents.ts';

const toEnding = (outlook, hopeless) => ({ outlooks: new Map([['good', outlook]]), hopeless });

it.each([
  [[], 'stays false'],
  [['good'], 'undecided'],
])('after a seed that recovered with %j hopeless, a false claim is %s', (hopeless, outlook) => {
  const endings = [toEnding('recovers', hopeless), toEnding('stays false', ['good'])];
  expect(readPrecedents((matches) => endings.find(matches)).findOutlook('good')).toBe(outlook);
});
