/** Rules for file names and file headers. */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';

export function checkNames(path: string, source: string): readonly Finding[] {
  if (!isSource(path)) return [];
  const found = (sentence: string): Finding => ({ path, line: 0, sentence });
  const name = path.split('/').at(-1) ?? '';
  const findings: Finding[] = [];
  if (GENERIC_NAME.test(name))
    findings.push(found('generic file name: name the file after its contents'));
  if (/^index\.tsx?$/.test(name) && !ENTRY_POINT.test(path)) {
    findings.push(found('no barrel files: import from the defining module'));
  }
  if (!isTest(path) && !/^\s*\/[*/]/.test(source)) {
    findings.push(found('the file does not start with a header comment'));
  }
  return findings;
}

const GENERIC_NAME = /^(?:utils?|helpers?|types|common|misc|shared)\.tsx?$/;

/** The only allowed index files: the entry points of a protocol, the engine and the package. */
const ENTRY_POINT = /^(?:sim-core\/(?:protocols\/[^/]+\/)?|package\/)index\.ts$/;
