/**
 * Loads a protocol's source into this JavaScript realm. The code gets all the rights of its host,
 * so use this only for the user's own file, or inside a sandbox.
 */
import { err, withLine, type Result } from '../../base/result.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { getOldRules, packCode, type OldRules } from '../../spec/protocol-code.ts';
import { withBuiltIns } from '../engines/built-ins.ts';
import { describeError } from '../program/errors.ts';
import type { Program } from '../program/program.ts';
import { createProgram } from '../loader/create-program.ts';
import { guards } from '../runtime/environment/guards.ts';
import { createScenario } from '../scenario/create-scenario.ts';
import { findDifference } from './differences.ts';
import { hostReportsLines, toHostModule } from './host-code.ts';
import { withSettlingTest } from './limits/read-code.ts';
import { compileSource } from './link.ts';
import { reportPackageState } from './package-reports.ts';

/** @param code the packed source, if it comes from a link. Runs then carry exactly that text. */
export function loadTrustedScenario(source: string, code?: string): Result<Scenario> {
  const program = loadTrustedProgram(source, getOldRules(source, code));
  if (!program.ok) return program;
  return createScenario(withSettlingTest(program.value, source), code ?? packCode(source));
}

export function loadTrustedProgram(source: string, oldRules: OldRules = null): Result<Program> {
  const compiled = compileSource(source, oldRules);
  if (!compiled.ok) return compiled;
  try {
    const { script, packages } = compiled.value;
    const words = new Set(script.match(/[\w$]+/g));
    const create = (): Result<Program> =>
      createProgram(toHostModule(reportPackageState(compiled.value), words));
    return withBuiltIns(words, packages ? guards.touch : null, create);
  } catch (error) {
    return err(describeError(error, compiled.value.name));
  }
}

/** Returns a sentence if the host may give this source another result than QuickJS does. */
export function whyQuickJS(source: string, code?: string): string | null {
  const effect = 'the protocol runs in QuickJS, which is at least five times slower';
  if (!hostReportsLines()) return `This engine's stack traces have no lines, so ${effect}.`;
  const compiled = compileSource(source, getOldRules(source, code));
  const difference = compiled.ok ? findDifference(compiled.value) : null;
  if (difference === null) return null;
  const cause = `JavaScript engines may differ on ${difference.feature}`;
  return withLine(difference.line, `${cause}, so ${effect}.`, 'api-misuse').error;
}
