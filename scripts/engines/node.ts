/**
 * Node launcher. It uses an empty VM context with only the language's built-ins, which shows that
 * the simulator needs no host APIs.
 */
import { createContext, runInContext } from 'node:vm';
import type { EngineLauncher } from './engine.ts';

export const node: EngineLauncher = {
  name: 'Node',
  async open() {
    const context = createContext(Object.create(null) as object);
    const evaluator = {
      version: process.versions.node,
      evaluate: async (expression: string) => String(await runInContext(expression, context)),
      close: async () => {},
    };
    return { evaluator, where: `this process, V8 ${process.versions.v8}` };
  },
};
