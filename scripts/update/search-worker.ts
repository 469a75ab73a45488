/** A thread of the search pool. It receives a lesson's id and replies with the search's result. */
import { parentPort } from 'node:worker_threads';
import { SCENARIOS } from '../../scenarios/all.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { searchLesson } from '../../sim-core/explore/search-lesson.ts';

parentPort?.on('message', (id: string) => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `there is a lesson ${id}`);
  parentPort?.postMessage(searchLesson(scenario));
});
