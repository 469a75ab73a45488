/** `lightcone site`: writes the page as a static site, optionally with a course. */
import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { printable, quoted } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { commandResult, inputError, type CommandResult } from '../terminal/command-result.ts';
import { readNamedPack, type NamedPack } from '../input/named-pack.ts';
import { NOT_BUILT, PAGE } from '../server/page-server.ts';
import { buildSite } from '../site/build-site.ts';
import { readBuild, WORKER_FILE } from '../site/seal-build.ts';
import { listUnknownSteps, listUnmarkedSteps } from '../site/warnings.ts';
import { writeSite } from '../site/write-site.ts';

/** @param page the folder of the page's build */
export async function site(args: readonly string[], page = PAGE): Promise<CommandResult> {
  const read = readArguments(args, getOptions('site'));
  if (!read.ok) return inputError(read);
  const { names, values } = read.value;
  const [folder, more] = names;
  if (!folder || more !== undefined) return inputError('Name one folder to write, such as _site.');
  if (!existsSync(join(page, WORKER_FILE))) return inputError(NOT_BUILT);
  if (isInside(folder, page)) return inputError('Name a folder outside Lightcone’s own build.');
  const address = readAddress(values.get('address'));
  if (!address.ok) return inputError(address);
  const course = readCourse(values.get('course'), folder);
  if (!course.ok) return inputError(course);
  const options = { course: course.value, address: address.value };
  const { files, courseLink } = buildSite(readBuild(page), options);
  const written = await writeSite(folder, files);
  if (!written.ok) return inputError(written);
  const lines = [`Wrote the site to ${printable(folder)}. Publish that folder on any static host.`];
  if (course.value) {
    const { title, solutions } = course.value.pack;
    const omitted = solutions ? ', without its solutions' : '';
    lines.push(`The home page offers “${printable(title)}”${omitted}.`);
    lines.push(`Students’ link: ${address.value ?? '<the site’s address>/'}${courseLink}`);
  }
  const warnings = [
    ...(course.value ? [...course.value.notices, ...listUnknownSteps(course.value.pack)] : []),
    ...(course.value ? listUnmarkedSteps(course.value.pack) : []),
  ];
  return { ...commandResult(lines.join('\n')), errors: warnings.map(printable) };
}

function readAddress(typed: string | undefined): Result<string | undefined> {
  if (typed === undefined) return ok(undefined);
  if (!/^https?:\/\/[^?#@]+$/i.test(typed) || !URL.canParse(typed)) {
    return err(`--address should be like https://example.org/lightcone/, not ${quoted(typed)}.`);
  }
  return ok(new URL(typed).href.replace(/\/(?:index\.html)?$|$/, '/'));
}

function readCourse(named: string | undefined, folder: string): Result<NamedPack | undefined> {
  if (named === undefined) return ok(undefined);
  const read = readNamedPack(named);
  if (!read.ok || read.value.isBuiltIn || !isInside(named, folder)) return read;
  return err(`Move ${printable(named)} out of ${printable(folder)}, where it would be published.`);
}

function isInside(path: string, folder: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}
