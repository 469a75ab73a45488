/** The step on which a link opens on a phone. The tests decide whether figures are crowded. */
import { beforeEach, expect, it, vi } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { resetState } from '../../ui/page/state.ts';
import { buildRunPayload } from '../../worker/run-payload.ts';
import { buildAddressBarHash, buildHash } from '../build-link.ts';
import '../compare/comparison.ts';
import { current } from '../current.ts';
import { opening } from '../opening.ts';
import { player } from '../player.ts';
import { getShownStep, showStep } from '../story-steps.ts';
import { follow } from '../visit.ts';

const figures = vi.hoisted(() => ({ isCrowded: true }));
const screen = vi.hoisted(() => ({ isPhone: true }));

vi.mock('../../ui/page/phone.ts', async (load) => {
  return { ...(await load()), isPhone: () => screen.isPhone };
});
vi.mock('../../model/figure/figure.ts', async (load) => {
  const real = await load();
  const getFigure = (trace) => Object.assign(real.getFigure(trace), figures);
  return { ...real, getFigure };
});
vi.mock('../../ui/page/motion.ts', () => ({ prefersReducedMotion: () => true }));
vi.mock('../client.ts', () => {
  const respond = (response) => ({ answer: Promise.resolve(response), stop: () => undefined });
  return {
    requestRun: (spec, asks) => respond(buildRunPayload(SCENARIOS, spec, asks)),
    requestCorrection: () => respond({ ok: true, value: null }),
  };
});

const LESSON = '#/store/put-versus-update';
const RUN = `${LESSON}?variant=both-update&seed=1`;
const COMPARISON = `${RUN}&with-variant=both-put`;
const ANSWER = `${RUN}&story.stage=answer`;
const FIX = `${RUN}&story.stage=fix`;

beforeEach(() => {
  vi.stubGlobal('history', { state: null });
  resetState();
  figures.isCrowded = true;
  screen.isPhone = true;
});

it.each([RUN, COMPARISON, ANSWER, `${ANSWER}&embed`])('opens %s on the violation', async (link) => {
  expect(await open(link)).toMatchObject({ isViolation: true });
});

it.each([RUN, ANSWER, FIX])('opens %s on its overview on a full screen', async (link) => {
  screen.isPhone = false;
  expect(await open(link)).toBeNull();
});

it('does not take the default axis for a view', async () => {
  expect(await open(`${RUN}&axis=story`)).toMatchObject({ isViolation: true });
});

it('opens a run without a violation on a step too', async () => {
  expect(await open(FIX)).toMatchObject({ isViolation: false });
});

it.each([RUN, COMPARISON, ANSWER, FIX])('opens %s on an overview that has room', async (link) => {
  figures.isCrowded = false;
  expect(await open(link)).toBeNull();
  expect(buildHash(current.getState().run, player.getState())).not.toContain('story.step');
});

it.each([
  'at=3',
  'time=5',
  'selected=3',
  'from=0&until=9000',
  'axis=logical',
  'claim=silent-conflict',
  'show=topology',
  'all',
  'embed',
  'ask',
  'story.step=0',
])('chooses no step for a link with %s', async (field) => {
  expect(await open(`${RUN}&${field}`)).toBeNull();
});

it('keeps the step that a link names', async () => {
  expect(await open(`${RUN}&story.step=1`)).toMatchObject({ number: 1 });
});

it.each([RUN, COMPARISON, ANSWER, FIX])('links to the overview of %s', async (link) => {
  await open(link);
  const { run } = current.getState();
  player.setState(showStep(run, null));
  const links = [buildHash, buildAddressBarHash].map((build) => build(run, player.getState()));
  for (const overview of links) expect(await open(overview)).toBeNull();
});

it.each([RUN, COMPARISON, ANSWER])('gives a script the overview of %s', async (link) => {
  opening.setState({ isScripted: true });
  expect(await open(link)).toBeNull();
});

/** Returns the step on the screen, or null for the overview. */
async function open(link: string) {
  await follow(link);
  const { run, problem, notices } = current.getState();
  expect([problem, notices]).toEqual([null, []]);
  const state = player.getState();
  return state.step === null ? null : getStorySteps(run)[getShownStep(run, state) - 1];
}
