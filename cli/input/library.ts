/**
 * Lesson loading for the commands: the built-in families and an optional outside family. The
 * outside family's folder is kept in the environment, so that worker threads find it too.
 */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  loadAllScenarios,
  loadFamilies,
  loadLessons,
  loadLiveScenarios,
  loadModelScenarios,
  loadScenariosFor,
} from '../../scenarios/load.ts';
import { getBrokenInvariant } from '../../sim-core/base/assert.ts';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { validateFamily } from '../../sim-core/run/validate-family.ts';
import type { Family } from '../../sim-core/lesson/family.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import { isLiveId, LIVE_ID } from '../../sim-core/lesson/live.ts';
import { MODELS_ID } from '../../sim-core/spec/model-id.ts';
import { isNamed } from '../../sim-core/lesson/select-lessons.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { SYSTEMS } from '../../scenarios/systems.ts';

const FOLDER = 'LIGHTCONE_FAMILY';

/** Removes `--family <path>` from the arguments and registers that family. */
export async function extractFamily(args: readonly string[]): Promise<Result<readonly string[]>> {
  const isFlag = (arg: string): boolean => /^--family(?:=|$)/.test(arg);
  const index = args.findIndex(isFlag);
  if (index < 0) return ok(args);
  if (args.findLastIndex(isFlag) > index) return err('--family is given twice.');
  const [, written] = (args[index] ?? '').split('=');
  const path = written ?? args[index + 1];
  if (!path) return err('--family needs the folder of a family.');
  const family = resolve(path);
  // The path may name the manifest or its folder.
  const folder = /\.[jt]s$/.test(family) ? dirname(family) : family;
  if (findScenariosFile(folder) === null) {
    return err(`There is no family in ${quoted(path)}: scenarios.ts is missing.`);
  }
  process.env[FOLDER] = folder;
  const problem = await validateOutsideFamily();
  if (problem !== null) return err(problem);
  return ok([...args.slice(0, index), ...args.slice(index + (written === undefined ? 2 : 1))]);
}

export async function loadKnownFamilies(): Promise<readonly Family[]> {
  const [outside] = await loadOutsideScenarios();
  const families = await loadFamilies();
  return outside?.family ? [...families, outside.family] : families;
}

export async function loadKnownLessons(): Promise<readonly Lesson[]> {
  const outside = (await loadOutsideScenarios()).map(({ lesson }) => lesson);
  return [...(await loadLessons()), ...outside];
}

/**
 * Loads the lessons and the standalone models. Listing a model builds its state machines, so the
 * models are omitted if the arguments name only other families. The live clusters are loaded only
 * if an argument names them.
 */
export async function loadLessonsAndModels(args: readonly string[]): Promise<readonly Lesson[]> {
  const lessons = [...(await loadKnownLessons())];
  const namesLive = args.some((arg) => arg === LIVE_ID || isLiveId(arg));
  if (namesLive) lessons.push(...(await loadLiveScenarios()).map(({ lesson }) => lesson));
  const namesLesson = args.some((arg) => lessons.some(isNamed(arg)));
  if (namesLesson && !args.some((arg) => arg.startsWith(MODELS_ID))) return lessons;
  return [...lessons, ...(await loadModelScenarios()).map(({ lesson }) => lesson)];
}

/** Loads the scenarios of the family that has this lesson, or all scenarios if no family has it. */
export async function loadMatchingScenarios(id: string): Promise<readonly Scenario[]> {
  const outside = await loadOutsideScenarios();
  if (outside.some(({ lesson }) => lesson.id === id)) return outside;
  return [...(await loadScenariosFor(id)), ...outside];
}

export async function loadEveryScenario(): Promise<readonly Scenario[]> {
  const all = [
    loadAllScenarios(),
    loadModelScenarios(),
    loadLiveScenarios(),
    loadOutsideScenarios(),
  ];
  return (await Promise.all(all)).flat();
}

/** The folder of the outside family, if the command has one. */
export function getFamilyFolder(): string | undefined {
  return process.env[FOLDER];
}

/** Returns the file that defines an outside scenario, or null for a built-in one. */
export function findOutsideFile({ family }: Scenario): string | null {
  const folder = process.env[FOLDER];
  const isBuiltIn = [MODELS_ID, LIVE_ID, ...Object.keys(SYSTEMS)].includes(family?.id ?? '');
  return folder === undefined || isBuiltIn ? null : findScenariosFile(folder);
}

async function loadOutsideScenarios(): Promise<readonly Scenario[]> {
  const folder = process.env[FOLDER];
  const path = folder === undefined ? null : findScenariosFile(folder);
  if (path === null) return [];
  const loaded = (await import(pathToFileURL(path).href)) as {
    readonly SCENARIOS?: readonly Scenario[];
  };
  return loaded.SCENARIOS ?? [];
}

function findScenariosFile(folder: string): string | null {
  const paths = ['scenarios.ts', 'scenarios.js'].map((name) => join(folder, name));
  return paths.find(existsSync) ?? null;
}

/** A load error in an outside family is invalid input, not an internal error. */
async function validateOutsideFamily(): Promise<string | null> {
  try {
    return listProblems(await loadOutsideScenarios(), await loadFamilies())[0] ?? null;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return `The family cannot be loaded: ${getBrokenInvariant(error) ?? why}`;
  }
}

function listProblems(
  scenarios: readonly Scenario[],
  builtIn: readonly Family[],
): readonly string[] {
  const family = scenarios[0]?.family;
  return family ? validateFamily(family, scenarios, builtIn) : ['The family has no scenarios.'];
}
