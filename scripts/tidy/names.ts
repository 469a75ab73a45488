/** Rules for file names and file headers. */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { findProtocol } from './import-rules.ts';

export function checkNames(path: string, source: string): readonly Finding[] {
  if (!isSource(path)) return [];
  const found = (sentence: string): Finding => ({ path, line: 0, sentence });
  const name = path.split('/').at(-1) ?? '';
  const findings: Finding[] = [];
  if (GENERIC_NAME.test(name))
    findings.push(found('generic file name: name the file after its contents'));
  if (/^index\.tsx?$/.test(name) && !isEntryPoint(path)) {
    findings.push(found('no barrel files: import from the defining module'));
  }
  if (!isTest(path) && !/^\s*\/[*/]/.test(source)) {
    findings.push(found('the file does not start with a header comment'));
  }
  return findings;
}

const GENERIC_NAME = /^(?:utils?|helpers?|types|common|misc|shared)\.tsx?$/;

/** The only allowed index files are the entry points of a protocol and of the package. */
function isEntryPoint(path: string): boolean {
  return path === 'package/index.ts' || findProtocol(path) !== null;
}
