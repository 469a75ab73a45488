/** A small protocol with imports, in a temporary folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** The imports are in line 2, and the handler in line 5. The claim holds if the value is 3. */
export function writeProtocol(imports: string, value: string): string {
  return `import { protocol } from 'lightcone';
  ${imports}
  export default protocol('imports', (sim) => {
    const node = sim.role('node', { state: { out: 0 } });
    node.onStart((me) => { me.state.out = ${value}; });
    sim.atEnd('three', () => node.state.out === 3);
  });`;
}

/** Returns the path of the protocol's file. */
export function createProject(
  main: string,
  files: Readonly<Record<string, string>>,
  inside = '',
): string {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-imports-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const all = { [join(inside, 'main.ts')]: main, ...files };
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, inside, 'main.ts');
}
