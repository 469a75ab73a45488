/** Available tabs and the default tab. */
import { expect, it } from 'vitest';
import { arriveByLink } from './arrive.ts';
import { buildLink } from './build-link.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { START } from './player.ts';
import { getActiveTab, listTabs, tabTitle } from './tabs.ts';

const store = sampleRun();
const raft = sampleRun({ scenario: 'raft/election', variant: 'three' });

it('a run opens on its store if it has one, and otherwise on its events', () => {
  expect(listTabs(store.trace).map((tab) => tabTitle(tab, store.trace))).toEqual([
    'Store',
    'Events',
    'State',
    'Operations',
    'Verdicts',
  ]);
  expect(listTabs(raft.trace)[0]).toBe('events');
  expect(getActiveTab(START, store.trace)).toBe('store');
  expect(getActiveTab({ ...START, find: 'kind=send' }, store.trace)).toBe('events');
  expect(getActiveTab({ ...START, tab: 'store' }, raft.trace)).toBe('events');
});

it('a link names a tab only if it is not the default', () => {
  const tabIn = (state: Partial<typeof START>) =>
    buildLink(store, { ...START, ...state }).view.tab ?? null;
  expect(tabIn({ tab: 'store' })).toBeNull();
  expect(tabIn({ tab: 'events' })).toBe('events');
  expect(tabIn({ tab: 'events', find: 'kind=send' })).toBeNull();
  expect(tabIn({ tab: 'store', find: 'kind=send' })).toBe('store');
});

it('a link to a tab that the run lacks shows a notice', () => {
  const { player, notices } = arriveByLink(raft, { tab: 'store' }, true);
  expect(getActiveTab(player, raft.trace)).toBe('events');
  expect(notices).toEqual([
    'The link names the unknown table “store”. The options are events, state, operations, ' +
      'verdicts.',
  ]);
});
