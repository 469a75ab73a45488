/** Clients that provide services, and clients that restart. */
import { expect, it } from 'vitest';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { programPart } from '../../../shared/program/index.ts';
import {
  respondToRequest,
  fluxClient,
  fluxInstance,
  invoke,
  serve,
  type ModuleRequest,
} from './index.ts';
import { echoService } from './testing/echo.ts';
import { timedProgram } from '../../../../sim-core/testing/timed.ts';

it('routes requests to a client once it has registered the service', () => {
  expect(callAt([0, 20])).toEqual(['ENOSYS', 'second 1']);
});

it('returns an error if the serving client crashes before or after the request', () => {
  const script = [at(ms(21) + 500, crash('server')), at(ms(40), restart('server'))];
  expect(callAt([19, 30, 60], script)).toEqual(['EHOSTUNREACH', 'ENOSYS', 'third 1']);
});

it('gives a restarted client no response from before its restart', () => {
  const script = [at(ms(10), crash('A')), at(ms(11), restart('A'))];
  expect(callAt([7], script)).toEqual(['crashed', 'first 2']);
});

it('notifies no other rank when a client of a local service crashes', () => {
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({ size: 1, modules: () => [echoService()] }),
      fluxClient('A', { rank: 0, program: timedProgram([{ at: ms(1), call: say('alone') }]) }),
    ],
    script: [at(ms(2), crash('A'))],
    network: { links: 'ordered', rules: [] },
  });
  const sent = events
    .filter(({ kind }) => kind === 'send')
    .map(({ node, peer }) => `${node}>${peer}`);
  expect(sent).toEqual(['A>rank0', 'rank0>A']);
});

interface EchoMemory {
  readonly echoed: number;
}

/** An echo client that takes time to start and to respond. Its responses are numbered from 1. */
const echo = {
  ...programPart<EchoMemory, ModuleRequest<'echo.say', { readonly words: string }>>({
    memory: { echoed: 0 },
    begins: 'starting',
    timers: { start: { low: ms(5), high: ms(5) } },
    states: {
      starting: { waits: { start: 'serving' } },
      serving: {
        asks: () => serve('echo'),
        on: {
          'echo.say': {
            learns: ({ echoed }) => ({ echoed: echoed + 1 }),
            asks: ({ echoed }, { msg, words }) =>
              respondToRequest(msg, { payload: { words: `${words} ${echoed}` } }),
          },
        },
      },
    },
  }),
  thread: 'echo',
  service: { 'echo.say': { low: ms(9), high: ms(9) } },
};

function say(words: string): PartCall {
  return invoke({
    operation: 'say',
    key: '',
    topic: 'echo.say',
    payload: { words },
    returns: 'words',
  });
}

const WORDS = ['first', 'second', 'third'];

/** Returns A's results when it calls from another rank at these times, in ms since it started. */
function callAt(times: readonly number[], script: readonly ScriptedFault[] = []): string[] {
  const requests = times.map((moment, n) => ({ at: ms(moment), call: say(WORDS[n] ?? '') }));
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({ size: 2, modules: () => [] }),
      fluxClient('A', { rank: 1, program: timedProgram(requests) }),
      fluxClient('server', { rank: 0, program: echo }),
    ],
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    script,
    bounds: { time: seconds(1) },
  });
  return events
    .filter(({ kind, node }) => kind === 'end' && node === 'A')
    .map(({ data }) => data as { readonly value?: string; readonly error?: string })
    .flatMap(({ value, error }) => value ?? error ?? []);
}
