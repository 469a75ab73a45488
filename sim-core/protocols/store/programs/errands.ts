/** Deprecated path, kept for third-party code. Import from `./scripted-calls.ts`. */
export * from './scripted-calls.ts';
export { type ScriptedCall as Errand, scriptedCalls as errands } from './scripted-calls.ts';
