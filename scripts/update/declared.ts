/** A classic lesson's `declared.json`: the lesson data that its protocol declares. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import {
  selectSteps,
  type DeclaredLesson,
} from '../../scenarios/classics/lessons/define-lesson.ts';
import { toScenario } from '../../scenarios/classics/lessons/define-scenario.ts';
import type { Protocol } from '../../sim-core/authoring/api/protocol.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { readText, type GeneratedFiles, ROOT } from '../../sim-core/testing/repository.ts';
import { formatSource } from './files.ts';
import { getLessonFolder } from '../../sim-core/lesson/folder.ts';

/** Skips the lessons that have no `protocol.ts`. */
export async function generateDeclarations(lessons: readonly string[]): Promise<GeneratedFiles> {
  const files = new Map<string, string>();
  for (const id of lessons.filter(
    (one) => readText(`${getLessonFolder(one)}/protocol.ts`) !== null,
  )) {
    const url = pathToFileURL(join(ROOT, getLessonFolder(id), 'protocol.ts')).href;
    const { default: protocol } = (await import(url)) as { readonly default: Protocol };
    const path = `${getLessonFolder(id)}/declared.json`;
    files.set(path, await formatSource(path, JSON.stringify(readDeclared(protocol))));
  }
  return files;
}

function readDeclared(protocol: Protocol): DeclaredLesson {
  const { lesson } = toScenario(protocol);
  const { title, concept, setting, explanation, fix, seed, variants, claims, parameters } = lesson;
  assert(!!concept && !!setting && !!explanation && !!fix, `“${title}” has a whole sim.lesson`);
  const [story = []] = variants.map((one) => one.story).sort((a, b) => b.length - a.length);
  assert(
    variants.every((one) => isDeepStrictEqual(one.story, selectSteps(story, one))),
    `“${title}” declares the same steps in every variant`,
  );
  return {
    title,
    concept,
    setting,
    explanation,
    fix,
    seed,
    variants: variants.map(({ story: _, ...variant }) => variant),
    claims,
    parameters,
    holds: lesson.picture?.holds ?? [],
    story,
  };
}
