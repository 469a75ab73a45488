/** The modules that the page imports as plain data, by the end of their ids. */
import { ASSIGNMENTS } from '../../scenarios/assignments/all.ts';
import * as cards from '../../scenarios/cards.ts';
import * as challenges from '../../scenarios/challenges/all.ts';
import * as live from '../../scenarios/live-cards.ts';
import * as models from '../../scenarios/models/model-cards.ts';
import * as readings from '../../scenarios/readings.ts';

export const DATA: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  '/scenarios/cards.ts': cards,
  '/scenarios/challenges/all.ts': challenges,
  '/scenarios/readings.ts': readings,
  '/scenarios/assignments/all.ts?data': { ASSIGNMENTS },
  '/scenarios/live-cards.ts?data': live,
  '/scenarios/models/model-cards.ts?data': models,
};
