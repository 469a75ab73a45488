/**
 * Pages that links lead to, without a browser. Each test follows a link and reads the player or a
 * rendered component. The workers' code runs in this process.
 */
import { deflateRawSync } from 'node:zlib';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { SCENARIOS as MODELS } from '../../../scenarios/models/scenarios.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { ChangedRun } from '../../panels/notices/ChangedRun.tsx';

import { MarkedChoices } from '../../routes/ask/MarkedChoices.tsx';
import { PredictionView } from '../../routes/ask/PredictionView.tsx';
import { Explore } from '../../routes/explore/page/Explore.tsx';
import { resetState } from '../../ui/page/state.ts';
import { buildRunPayload } from '../../worker/run-payload.ts';
import { serveJob } from '../../worker/serve-job.ts';
import { current } from '../current.ts';
import { player } from '../player.ts';
import { follow } from '../visit.ts';

// Rendering on a server would read each store's initial state.
vi.mock('zustand', () => ({
  useStore: (store, select = (state) => state) => select(store.getState()),
}));
vi.mock('../../ui/page/motion.ts', () => ({ prefersReducedMotion: () => true }));
vi.mock('../../ui/page/use-media.ts', () => ({
  NARROW: {},
  CRAMPED: {},
  PHONE: {},
  useMedia: () => false,
}));
vi.mock('../../model/run/load-cards.ts', () => ({
  loadCardsFor: async () => MODELS.map(({ lesson }) => lesson),
}));
// These components need a canvas.
vi.mock('../../routes/explore/seeds/Seeds.tsx', () => ({ Seeds: () => null }));
vi.mock('../../routes/explore/races/Orders.tsx', () => ({ Orders: () => null }));
vi.mock('../client.ts', () => ({
  requestRun: (spec, asks) => respond(buildRunPayload(ALL, spec, asks)),
  requestCorrection: () => respond({ ok: true, value: null }),
}));
vi.mock('../../routes/explore/counterexample/use-search.ts', () => ({
  useSearch(request) {
    if (!request) return { found: {}, is: 'unasked', trouble: null };
    if (['shrink', 'failure'].includes(request.job))
      return { found: {}, is: 'running', trouble: null };
    const responses = [...serveJob(ALL, { type: 'job', id: 1, ...request })];
    const { counterexamples } = responses.findLast((one) => one.counterexamples) ?? {};
    return { found: { ...responses.at(-1).result, counterexamples }, is: 'over', trouble: null };
  },
  useStopPoint: () => undefined,
}));

const ALL = [...SCENARIOS, ...MODELS];
const RACE = '#/store/put-versus-update?variant=both-update&seed=1';
const ELECTION = '#/raft/election?seed=3';

const BAD: readonly (readonly [what: string, hash: string, sentence: RegExp])[] = [
  ['an unknown lesson', '#/store/put-versus-updat', /Unknown lesson “store\/put-versus-updat”/],
  ['an unknown variant', '#/store/counter?variant=best', /no variant “best”\. Did you mean/],
  ['a seed out of range', '#/store/counter?seed=4294967296', /“?seed”?.*4294967295/],
  ['a seed that is not a number', '#/store/counter?seed=lucky', /“?seed”?.*not “lucky”/],
  ['an unknown parameter', '#/store/counter?speed-of-light=3', /speed-of-light/],
  ['a parameter out of bounds', '#/store/counter?think=99999999', /“think”.*99999999/],
  ['a repeated field', '#/store/counter?seed=1&seed=2', /sets “seed” twice/],
  ['a damaged percent sign', '#/store/%E0%A4%A?%=%', /has an invalid field name “%”\./],
  ['a damaged lesson id', '#/store/%E0%A4%A', /should be an id like .* not “store\/%E0%A4%A”/],
  ['an oversized link', `#/store/counter?seed=${'1'.repeat(9000)}`, /characters long/],
  ['truncated interventions', '#/store/counter?x=1.q1ZKz', /damaged or cut off/],
  [
    'interventions from another version',
    '#/store/counter?x=99.AAAA',
    /created by a newer version of Lightcone/,
  ],
  ['a decompression bomb', `#/store/counter?x=${bomb()}`, /exceed the size limit/],
  [
    'an unknown node',
    `#/store/counter?x=${packEdits([dropFrom('nobody')])}`,
    /the unknown node “nobody”/,
  ],
  ['a misspelt model', '#/models/two-phas', /Did you mean models\/two-phase/],
  [
    'an impossible fault',
    linkToFault('restart', 'server'),
    /server cannot restart at 60 ms: it has not crashed\./,
  ],
  [
    'a fault of an unknown node',
    linkToFault('crash', 'servers'),
    /the unknown node “servers”\. Did you mean server,/,
  ],
  ['nonsense', '#/%00/../<script>?=&&==', /has an invalid field name “”\./],
];

vi.stubGlobal('history', { state: null });
vi.stubGlobal('location', new URL('http://localhost/'));
beforeEach(resetState);

describe('the banners', () => {
  it.each(BAD)('report %s, and keep the open run', async (_, hash, message) => {
    const run = await open(RACE);
    expect(await open(hash)).toBe(run);
    const text = readText(
      <>
        <Banners />
        <ChangedRun />
      </>,
    );
    expect(text).toMatch(message);
    expect(text).toMatch(/The previous run is still shown.*See all lessons/);
  });

  it.each([
    [
      'get 78 from A to server',
      `#/store/counter?x=${packEdits([['drop', 'A', 'server', 'get', 77, 0]])}`,
    ],
    ['event 99999', '#/store/counter?at=99999'],
    ['The link points at step 99, but this run has', `${ELECTION}&story.step=99`],
    ['points at step 40, but this run has', '#/store/counter?story.stage=fix&story.step=40'],
    ['The link names the unknown stage “solution”.', '#/store/counter?story.stage=solution'],

    ['the lesson has changed since', `${RACE}&fp=0123456789abcdef&v=2`],
    ['the engine has changed since', `${RACE}&fp=0123456789abcdef&v=999`],
    ['the link is from a newer Lightcone', `${RACE}&fp=0123456789abcdef&v=999002`],
  ])('say “%s” above the run', async (notice, hash) => {
    expect(await open(hash)).not.toBeNull();
    expect(
      readText(
        <>
          <Banners />
          <ChangedRun />
        </>,
      ),
    ).toContain(notice);
    expect(player.getState().step).toBeNull();
  });
});

describe('the opening view', () => {
  it.each([
    ['from=100000&until=400000', { view: { from: 100_000, until: 400_000 } }],
    ['time=200000', { at: 200_000, selected: null }],
    ['at=60', { stepped: 60, selected: null }],
    ['selected=60', { stepped: 60, selected: 60 }],
    ['claim=split-vote', { claim: 'split-vote' }],
    ['with-seed=4', {}],
  ])('is on true time for a link with %s', async (field, state) => {
    await open(`${ELECTION}&${field}`);
    expect(player.getState()).toMatchObject({ axis: 'physical', view: null, ...state });
  });

  it('is on true time for a lesson about durations', async () => {
    await open('#/store/update-delay?show');
    expect(player.getState().axis).toBe('physical');
  });

  it('is the question for an unknown stage', async () => {
    await open('#/store/counter?story.stage=solution');
    expect(current.getState().asking).toMatchObject({ isRevealed: false });
  });

  const link = `${RACE}&at=45`;
  it.each([
    `#${encodeURIComponent(link.slice(1))}`,
    link.replace('?', '%3F').replaceAll('=', '%3D').replaceAll('&', '%26'),
    link.replaceAll('&', '&amp;'),
    `${link}&utm_source=mail&mc_cid=0a1b&mc_eid=UNIQID&_hsmi=9`,
    `${link}).`,
  ])('survives a mail program: %s', async (mailed) => {
    await open(mailed);
    expect(player.getState().stepped).toBe(45);
  });
});

// The browser visits only a share of the lessons.
it.each(SCENARIOS.map(({ lesson }) => lesson.id))('%s hides its answer until asked', async (id) => {
  const run = await open(`#/${id}?ask`);
  const { asking } = current.getState();
  const html = renderToStaticMarkup(<PredictionView run={run} asking={asking} mode="whole" />);
  // A label or a tooltip could also reveal the answer.
  const text = toText(html) + html;
  expect(text).toContain('Show me');
  const secrets = [
    'Can happen.',
    'Cannot happen.',
    'In this run: ',
    'This happened.',
    ...asking.whole.verdicts.map(({ sentence }) => sentence),
  ];
  expect(secrets.filter((secret) => text.includes(secret))).toEqual([]);
  const answered = {
    ...asking,
    isRevealed: true,
    given: { picked: asking.question.order.slice(0, 1), sure: 'sure' },
  };
  expect(readText(<MarkedChoices asking={answered} />)).toMatch(/You (chose|ticked) this/);
});

describe('Explore', () => {
  const FIXED = 'store/counter?variant=compare-and-swap&seed=3&check.run=states';

  it('does not call an observation violated', async () => {
    const text = toText(await explore(FIXED, 'All states'));
    expect(text).toMatch(/Never happens \(model-checked, \d+ states\)/);
    expect(text).toContain('a conflicting call is rejected: does not happen in some runs');
    expect(text).not.toContain('violated');
  });

  it('names a disabled timer, and labels the axes of the shape', async () => {
    const text = toText(await explore(FIXED, 'All states'));
    expect(text).toContain('except that store/timeout cannot fire');
    expect(text).toContain('Other timeouts');
    expect(text).toMatch(/new states at each depth, up to \d+Depth\s*\d+\ssteps/);
    expect(text).toContain('store/timeout never fires');
    expect(text).not.toContain('every timer may fire');
  });

  it('does not say that a vacuous claim holds', async () => {
    const link = 'kvs/two-caches?seed=1&claim=append-stream-is-a-prefix&check.run=states';
    expect(await explore(link, 'All states')).toContain('>Not exercised</h3>');
  });

  it('does not show the result of another claim', async () => {
    const link = 'raft/leader-in-the-minority?claim=committed-while-walled-off&check.run=states';
    const html = await explore(`${link}&check.stop=50`, 'All states');
    expect(html).toContain('>Not checked</h3>');
    expect(html).toContain('This claim depends on the fault script');
  });

  it('warns about timing in a swarm without a minimal model', async () => {
    const link = 'ring/master-dies?variant=standby&claim=two-masters&check.run=swarm';
    const text = toText(await explore(link, 'All states'));
    expect(text).toMatch(
      /Found by search \d+This variant has no minimal model\. It depends on timing/,
    );
    expect(text).toContain('which the lesson’s timing may rule out');
    expect(text).toContain('a shorter one may exist');
    expect(text).not.toMatch(/model’s (own )?limits/);
  });

  it.each(['', '?liveness.run=search'])(
    'offers no livelock search without a claim%s',
    async (query) => {
      const html = await explore(`models/two-phase${query}`, 'Livelocks');
      expect(html).toContain('This model has no eventually claim that a livelock could violate.');
      expect(html).not.toContain('<button');
    },
  );

  it('separates violations from correct behaviour', async () => {
    const run = await open('#/explore/raft/forgotten-vote?seed=1');
    const html = renderToStaticMarkup(<Explore run={run} />);
    const group = (title: string) => html.split(`label="${title}"`)[1].split('</optgroup>')[0];
    expect(group('Violations')).toMatch(/✕ [^(]*term \(happened/);
    expect(group('Correct behaviour')).toContain('✓ a leader is elected (happened');
  });
});

async function open(hash: string) {
  await follow(hash);
  return current.getState().run;
}

/** Returns the HTML of one section of Explore. */
async function explore(link: string, section: string): Promise<string> {
  const html = renderToStaticMarkup(<Explore run={await open(`#/explore/${link}`)} />);
  return html.split(`aria-label="${section}"`)[1].split('</section>')[0];
}

function readText(element: ReactNode): string {
  return toText(renderToStaticMarkup(element));
}

function toText(html: string): string {
  return html.replaceAll(/<[^>]*>/g, '');
}

function respond(response: object) {
  return { answer: Promise.resolve(response), stop: () => undefined };
}

function linkToFault(type: string, node: string): string {
  const edits = JSON.stringify([{ do: 'fault', at: 60_000, fault: { type, node } }]);
  return `#/store/counter?seed=7&x=2.${deflateRawSync(edits).toString('base64url')}`;
}

/** Encodes interventions as a link does, as a deflated list of lists. */
function packEdits(rows: readonly unknown[]): string {
  return `1.${deflateRawSync(JSON.stringify(rows)).toString('base64url')}`;
}

function dropFrom(node: string): readonly unknown[] {
  return ['drop', node, 'server', 'get', 0, 0];
}

/** Returns two million spaces, compressed to two thousand characters. */
function bomb(): string {
  return `1.${deflateRawSync(' '.repeat(2_000_000), { level: 9 }).toString('base64url')}`;
}
