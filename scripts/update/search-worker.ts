/** A thread of the search pool. Unlike the commands' thread, it can be bundled into one script. */
import { serveTasks } from '../../cli/threads/serve-tasks.ts';
import { SCENARIOS } from '../../scenarios/all.ts';

serveTasks(async () => SCENARIOS);
