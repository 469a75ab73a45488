/** Available tabs and the default tab. */
import { expect, it } from 'vitest';
import { arriveByLink } from './arrive.ts';
import { linkOf } from './link-now.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { START } from './player.ts';
import { tabOf, tabsOf, tabTitle } from './tabs.ts';

const store = sampleRun();
const raft = sampleRun({ scenario: 'raft/election', variant: 'three' });

it('a run opens on its store if it has one, and otherwise on its events', () => {
  expect(tabsOf(store.trace).map((tab) => tabTitle(tab, store.trace))).toEqual([
    'Store',
    'Events',
    'State',
    'Operations',
    'Verdicts',
  ]);
  expect(tabsOf(raft.trace)[0]).toBe('events');
  expect(tabOf(START, store.trace)).toBe('store');
  expect(tabOf({ ...START, find: 'kind=send' }, store.trace)).toBe('events');
  expect(tabOf({ ...START, tab: 'store' }, raft.trace)).toBe('events');
});

it('a link names a tab only if it is not the default', () => {
  const tabIn = (state: Partial<typeof START>) =>
    linkOf(store, { ...START, ...state }).view.tab ?? null;
  expect(tabIn({ tab: 'store' })).toBeNull();
  expect(tabIn({ tab: 'events' })).toBe('events');
  expect(tabIn({ tab: 'events', find: 'kind=send' })).toBeNull();
  expect(tabIn({ tab: 'store', find: 'kind=send' })).toBe('store');
});

it('a link to a tab that the run lacks shows a notice', () => {
  const { player, notices } = arriveByLink(raft, { tab: 'store' }, true);
  expect(tabOf(player, raft.trace)).toBe('events');
  expect(notices).toEqual([
    'The link names the unknown table “store”. The options are events, state, operations, ' +
      'verdicts.',
  ]);
});
