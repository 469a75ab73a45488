/** Test harness for a protocol whose role `m` is an XState machine. */
import { loadSource, type TestProtocol } from './user-protocol.ts';

/** The configuration starts in line 3. If it has one line, `sim.machine` is in line 4. */
export function writeMachine(config: string, options = '', rest = ''): string {
  return `import { protocol } from 'lightcone'; import * as x from 'xstate';
    export default protocol('Test', (sim) => { let outer = 0;
      const machine = ${config.startsWith('{') ? `x.createMachine(${config})` : config};
      const m = sim.machine('m', machine, { ${options} });
      ${rest}
    });`;
}

export function loadMachine(config: string, options = '', rest = ''): TestProtocol {
  return loadSource(writeMachine(config, options, rest));
}

/** A role `c` that sends these messages to the machine, in order. */
export function send(...types: readonly string[]): string {
  const sends = types.map((type) => `me.send(m, '${type}', { n: 2 });`).join('');
  return `sim.network({ link: 'fifo' }); const c = sim.role('c'); c.onStart((me) => { ${sends} });`;
}
