/**
 * Lesson loading for the commands: the built-in families and an optional outside family. The
 * outside family's folder is kept in the environment, so that worker threads find it too.
 */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { FAMILIES } from '../scenarios/families.ts';
import { everyScenario, scenariosAround } from '../scenarios/load.ts';
import { quoted } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { mistakesIn } from '../sim-core/run/check-family.ts';
import type { Lesson } from '../sim-core/run/lesson.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';

const FOLDER = 'LIGHTCONE_FAMILY';

/** Removes `--family <path>` from the arguments and registers that family. */
export async function takeFamily(args: readonly string[]): Promise<Result<readonly string[]>> {
  const place = args.findIndex((arg) => /^--family(?:=|$)/.test(arg));
  if (place < 0) return ok(args);
  const [, written] = (args[place] ?? '').split('=');
  const path = written ?? args[place + 1];
  if (!path) return wrong('--family needs the folder of a family.');
  const family = resolve(path);
  // The path may name the manifest or its folder.
  const folder = /\.[jt]s$/.test(family) ? dirname(family) : family;
  if (scenariosIn(folder) === null) {
    return wrong(`There is no family in ${quoted(path)}: scenarios.ts is missing.`);
  }
  process.env[FOLDER] = folder;
  const mistake = await mistakeThere();
  if (mistake !== null) return wrong(mistake);
  return ok([...args.slice(0, place), ...args.slice(place + (written === undefined ? 2 : 1))]);
}

export async function knownLessons(): Promise<readonly Lesson[]> {
  const foreign = (await foreignScenarios()).map(({ lesson }) => lesson);
  return [...FAMILIES.flatMap(({ lessons }) => lessons), ...foreign];
}

/** Loads the scenarios of the family that has this id, or all scenarios if no family has it. */
export async function scenariosLike(id: string): Promise<readonly Scenario[]> {
  const foreign = await foreignScenarios();
  if (foreign.some(({ lesson }) => lesson.id === id)) return foreign;
  return [...(await scenariosAround(id)), ...foreign];
}

export async function allScenarios(): Promise<readonly Scenario[]> {
  return [...(await everyScenario()), ...(await foreignScenarios())];
}

/** The folder of the outside family, if the command has one. */
export function familyFolder(): string | undefined {
  return process.env[FOLDER];
}

/** Returns the file that defines an outside scenario, or null for a built-in one. */
export function foreignFileOf({ family }: Scenario): string | null {
  const folder = process.env[FOLDER];
  const isBuiltIn = FAMILIES.some(({ id }) => id === family?.id);
  return folder === undefined || isBuiltIn ? null : scenariosIn(folder);
}

async function foreignScenarios(): Promise<readonly Scenario[]> {
  const folder = process.env[FOLDER];
  const path = folder === undefined ? null : scenariosIn(folder);
  if (path === null) return [];
  const loaded = (await import(pathToFileURL(path).href)) as {
    readonly SCENARIOS?: readonly Scenario[];
  };
  return loaded.SCENARIOS ?? [];
}

function scenariosIn(folder: string): string | null {
  const paths = ['scenarios.ts', 'scenarios.js'].map((name) => join(folder, name));
  return paths.find(existsSync) ?? null;
}

/** A load error in an outside family is invalid input, not an internal error. */
async function mistakeThere(): Promise<string | null> {
  try {
    return mistakesOf(await foreignScenarios())[0] ?? null;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return `The family cannot be loaded: ${why.replace(/^Broken invariant: /, '')}`;
  }
}

function mistakesOf(scenarios: readonly Scenario[]): readonly string[] {
  const family = scenarios[0]?.family;
  return family ? mistakesIn(family, scenarios, FAMILIES) : ['The family has no scenarios.'];
}
