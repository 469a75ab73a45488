/** A process in real time: its streams and its end. */
import { expect, it } from 'vitest';
import { parsePs } from './process-table.ts';
import { startNode, startScript } from './testing/start-node.ts';

it('decodes a character that is split between chunks, and ends after the last output', async () => {
  const { node, output, readLine, waitUntil } = await startScript(`
    const bytes = Buffer.from('a\\n€\\n');
    fs.writeSync(1, bytes.subarray(0, 3));
    process.stdin.once('data', (line) => {
      fs.writeSync(1, bytes.subarray(3));
      fs.writeSync(2, line);
      process.exit(3);
    });`);
  expect(await readLine()).toBe('a');
  node.write('é');
  await waitUntil(() => node.end);
  expect(node.end).toEqual({ kind: 'crash', text: 'exited with code 3' });
  expect([output.stdout.take(), output.stderr.take()]).toEqual([['€'], ['é']]);
});

it('ends if the program has gone since it was found', async () => {
  const { node, waitUntil } = await startNode({ kind: 'executable', path: '/missing/program' });
  node.write('init');
  await waitUntil(() => node.end);
  expect(node.end.text).toMatch(/^could not start: .*ENOENT/);
});

it('reads the times of both kinds of ps, and leaves out zombies', () => {
  const rows = parsePs('  12  1  12 Ss  1:02.50\n13 12 12 R+ 1-02:03:04\n14 12 12 Z 0:00.00\n');
  expect(rows).toMatchObject([
    { pid: 12, parent: 1, group: 12, cpuMillis: 62_500 },
    { pid: 13, parent: 12, group: 12, cpuMillis: 93_784_000 },
  ]);
});
