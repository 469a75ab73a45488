/** A student's work: the stored answers, and the code of each assignment that they changed. */
import { useEffect, useReducer } from 'react';
import { useStore } from 'zustand';
import type { CodeAnswer, StudentAnswer } from '../../../../sim-core/teaching/answer.ts';
import { fullName, type Pack } from '../../../../sim-core/teaching/pack.ts';
import { notebook } from '../../../session/answers/notebook.ts';
import { getDraft, type CodeDraft } from '../../assignments/drafts.ts';
import { getStarter } from '../../assignments/starters.ts';

/** The starter of each assignment, by the name of its draft. */
export type Starters = ReadonlyMap<string, string>;

export function listStarters(packs: readonly Pack[]): Starters {
  const entries = packs.flatMap((pack) => {
    return pack.steps
      .filter((step) => 'assignment' in step)
      .map((step) => {
        const starter = 'source' in step ? step.source : getStarter(step.assignment);
        return [fullName(pack, step), starter] as const;
      });
  });
  return new Map(entries);
}

/** Returns null unless the student has changed the starter. */
export function readOwnCode(name: string, starters: Starters): string | null {
  const source = getDraft(name).getState();
  return source === starters.get(name) ? null : source;
}

export function listCodeAnswers(starters: Starters): CodeAnswer[] {
  return [...starters.keys()].flatMap((assignment) => {
    const source = readOwnCode(assignment, starters);
    return source === null ? [] : [{ assignment, source }];
  });
}

/** Returns the draft of some code among these answers that is only in this tab, if there is any. */
export function findUnsavedCode(work: readonly StudentAnswer[]): CodeDraft | undefined {
  const drafts = work.flatMap((one) => ('assignment' in one ? [getDraft(one.assignment)] : []));
  return drafts.find(({ status }) => status.getState().problem !== null);
}

/** Returns all stored answers, followed by the code for these courses. */
export function useWork(packs: readonly Pack[]): readonly StudentAnswer[] {
  const { answers } = useStore(notebook);
  const starters = listStarters(packs);
  const names = [...starters.keys()].join(' ');
  const [, refresh] = useReducer((times: number) => times + 1, 0);
  useEffect(() => {
    const drafts = names.match(/\S+/g)?.map(getDraft);
    const stops = drafts?.flatMap((one) => [one.subscribe(refresh), one.status.subscribe(refresh)]);
    return () => stops?.forEach((stop) => stop());
  }, [names]);
  return [...answers, ...listCodeAnswers(starters)];
}
