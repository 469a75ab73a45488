/** The language service, against the API's real types. */
import { expect, it } from 'vitest';
import { EXAMPLES, STARTER } from '../examples.ts';
import { findTitle } from '../source-text.ts';
import { answer } from './service.ts';

it('reports a misspelt message type with its line', async () => {
  const source = STARTER.replace("me.reply('done')", "me.reply('dnoe')");
  const from = source.indexOf("'dnoe'");
  const line = source.slice(0, from).split('\n').length;
  expect(await answer('check', { source })).toMatchObject([{ from, to: from + 6, line }]);
});

it.each(EXAMPLES.map((source) => [findTitle(source), source]))(
  'finds no error in %s',
  async (title, source) => {
    expect(title).not.toBe(findTitle(''));
    expect(await answer('check', { source })).toEqual([]);
  },
);

it('checks the use of XState', async () => {
  const source = "import { createMachine } from 'xstate';\ncreateMachine({ id: 1 });";
  expect(await answer('check', { source })).toMatchObject([{ line: 2 }]);
});

it('accepts the browser and unknown imports in a machine’s file', async () => {
  const source = `import { fromPromise } from 'xstate/actors'; import { api } from './api';
    fromPromise(async () => { setTimeout(api, 1); await fetch(import.meta.env.URL); });
    fetsh();`;
  expect(await answer('check', { source })).toMatchObject([{ line: 3 }]);
});

it('knows the console, but neither the DOM nor the package’s library', async () => {
  const source = "console.log(structuredClone(1));\ndocument;\nimport { run } from 'lightcone';";
  expect(await answer('check', { source })).toMatchObject([{ line: 2 }, { line: 3 }]);
});

it('completes members and message types', async () => {
  const listAfter = async (text: string) => {
    const found = await answer('complete', {
      source: STARTER,
      position: STARTER.indexOf(text) + text.length,
    });
    return found?.options.map(({ label }) => label);
  };
  expect(await listAfter('  me.')).toContain('setTimer');
  expect(await listAfter("bank.on('")).toEqual(['deposit', 'done']);
});

it('shows the API’s comments', async () => {
  const help = await answer('hover', { source: STARTER, position: STARTER.indexOf('protocol<') });
  expect(help?.documentation).toContain('Defines a protocol.');
});
