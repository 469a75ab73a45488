import { describe, expect, test } from 'vitest';
import { ms } from '../base/time.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import { at, when, type ScriptedFault } from '../kernel/schedule/script.ts';
import { crashAfter } from '../testing/crash-after.ts';
import { THAT_NODE, crash, isolate, partition, pause, restart, resume } from '../network/faults.ts';
import { checkInterventions, checkScript } from './check-script.ts';

const nodes = ['S1', 'S2', 'S3'].map((name) => ({
  name,
  parts: [{ name: 'raft', timers: { electionTimeout: null, heartbeat: null } }],
}));

const drop: Intervention = { do: 'drop', from: 'S1', to: 'S2', type: 'put', n: 0, copy: 0 };
const timer = { node: 'S1', part: 'raft', timer: 'electionTimeout', key: '', n: 0 };

describe('a script', () => {
  test.each<readonly ScriptedFault[]>([
    [],
    [at(1, crash('S1')), at(2, restart('S1')), at(3, crash('S1'))],
    [at(3, restart('S1')), at(1, crash('S1'))],
    [at(1, pause('S1')), at(1, pause('S2')), at(2, crash('S1')), at(3, restart('S1'))],
    // The node that crashes at the second election is not known in advance.
    [when({ kind: 'fact', nth: 2 }, crash(THAT_NODE)), at(ms(900), restart('S2'))],
    [crashAfter('S1', 'raft', 'persist'), at(ms(900), restart('S1'))],
    [at(1, { type: 'liveness', core: ['S1'] }), at(2, restart('S1'))],
  ])('is accepted if it is consistent', (...script) => {
    expect(checkScript(script, nodes)).toEqual({ ok: true, value: script });
  });

  test.each<readonly [string, readonly ScriptedFault[]]>([
    [
      'The fault “S9 crashes at 1 ms” names the unknown node “S9”. Did you mean S1, S2 or S3?',
      [at(ms(1), crash('S9'))],
    ],
    [
      'names the unknown node “Server”. Did you mean S1, S2 or S3?',
      [at(ms(1), partition(['S1'], ['S2', 'Server']))],
    ],
    ['names the unknown part “rafft”. Did you mean raft?', [crashAfter('S1', 'rafft', 'persist')]],
    [
      'at the 1st crash of S8” names the unknown node “S9”. Did you mean S1, S2 or S3?',
      [when({ kind: 'crash', node: 'S8' }, isolate('S9'))],
    ],
    [
      'The fault “that node crashes at 1 ms” names the unknown node “$node”. Did you mean S1, ' +
        'S2 or S3?',
      [at(ms(1), crash(THAT_NODE))],
    ],
    ['S1 cannot restart at 1 ms: it has not crashed.', [at(ms(1), restart('S1'))]],
    [
      'S1 cannot crash at 2 ms: it is down (since 1 ms).',
      [at(ms(1), crash('S1')), at(ms(2), crash('S1'))],
    ],
    ['S1 cannot resume at 1 ms: it is not paused.', [at(ms(1), resume('S1'))]],
    [
      'S1 cannot pause at 2 ms: it is already paused (since 1 ms).',
      [at(ms(2), pause('S1')), at(ms(1), pause('S1'))],
    ],
    [
      'S1 cannot resume at 3 ms: it already resumes at 2 ms.',
      [at(ms(1), pause('S1')), at(ms(2), resume('S1')), at(ms(3), resume('S1'))],
    ],
    [
      'Two faults affect S1 at 1 ms: S1 crashes and S1 restarts. Move one of them to a later time.',
      [at(ms(1), crash('S1')), at(ms(1), restart('S1'))],
    ],
    ['The time of a fault (“at”), in microseconds, must not be negative', [at(-1, crash('S1'))]],
  ])('is rejected: %s', (sentence, script) => {
    expect(checkScript(script, nodes)).toEqual({
      ok: false,
      error: expect.stringContaining(sentence),
    });
  });
});

describe('interventions', () => {
  test('are accepted if everything that they name exists', () => {
    const all: readonly Intervention[] = [
      drop,
      { do: 'hurry', at: 5, ...timer },
      { do: 'fault', at: ms(2), fault: restart('S1') },
      { do: 'loseReplies', from: 1, until: 2, to: 'S1' },
    ];
    expect(checkInterventions(all, nodes, [at(ms(1), crash('S1'))])).toEqual({
      ok: true,
      value: all,
    });
  });

  test.each<readonly [string, Intervention]>([
    [
      'The intervention “drop put 1 from S1 to S9” names the unknown node “S9”. Did you mean ' +
        'S1, S2 or S3?',
      { ...drop, to: 'S9' },
    ],
    [
      'The intervention “S1’s electionTimeuot fires at 5 ms” names the unknown timer ' +
        '“electionTimeuot”. Did you mean electionTimeout or heartbeat?',
      { do: 'hurry', at: ms(5), ...timer, timer: 'electionTimeuot' },
    ],
    [
      'The intervention “S1’s electionTimeout and S1’s pulse fire at the same time” names the ' +
        'unknown timer “pulse”. Did you mean heartbeat or electionTimeout?',
      { do: 'collide', timers: [timer, { ...timer, timer: 'pulse' }] },
    ],
    [
      'The intervention “drop every reply to S9 from 1 ms to 2 ms” names the unknown node “S9”.',
      { do: 'loseReplies', from: ms(1), until: ms(2), to: 'S9' },
    ],
    [
      'S1 cannot crash at 2 ms: it is down (since 1 ms).',
      { do: 'fault', at: ms(2), fault: crash('S1') },
    ],
  ])('are rejected: %s', (sentence, one) => {
    const result = checkInterventions([one], nodes, [at(ms(1), crash('S1'))]);
    expect(result).toEqual({ ok: false, error: expect.stringContaining(sentence) });
  });

  test('may restart a node that a seed may crash, or that may exit', () => {
    const edits: Intervention[] = [{ do: 'fault', at: ms(5), fault: restart('S1') }];
    const isValid = (mayStop: string[], mayExit: string[]) =>
      checkInterventions(edits, nodes, [], { mayStop, mayExit }).ok;
    expect(isValid(['S1'], [])).toBe(true);
    expect(isValid([], ['S1'])).toBe(true);
    expect(isValid(['S2'], ['S3'])).toBe(false);
  });

  test('are not checked for conflicts on nodes that random faults can affect', () => {
    const swarm: Intervention = {
      do: 'swarm',
      kinds: ['crash'],
      on: { num: 1, of: 1 },
      until: ms(9),
    };
    const restarted: Intervention = { do: 'fault', at: ms(5), fault: restart('S1') };
    expect(checkInterventions([swarm, restarted], nodes).ok).toBe(true);
    expect(checkInterventions([{ ...swarm, nodes: ['S2'] }, restarted], nodes).ok).toBe(false);
  });
});
