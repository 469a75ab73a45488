/** Download of an answers file, to submit or to restore later. */
import type { GivenAnswer } from '../../../sim-core/teaching/answer.ts';
import { writeAnswers, type HandedIn } from '../../../sim-core/teaching/handed-in.ts';
import { fileName, saveJson } from '../../page/save.ts';

export function toHandIn(name: string, answers: readonly GivenAnswer[], pack?: string): HandedIn {
  const typed = name.trim();
  return {
    ...(typed === '' ? {} : { name: typed }),
    ...(pack === undefined ? {} : { pack }),
    answers,
  };
}

export function saveAnswers(handed: HandedIn): void {
  const text = writeAnswers({ ...handed, saved: currentTime() });
  saveJson(fileName([handed.name ?? 'answers'], 'json'), text);
}

export function currentTime(): string {
  return `${new Date().toISOString().slice(0, 19)}Z`;
}
