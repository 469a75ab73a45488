/** Invalid arguments: each prints an error message and nothing on standard output. */
import { expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { CATALOGUE } from '../scenarios/catalogue.ts';
import type { CommandResult } from './terminal/command-result.ts';
import { check } from './commands/check.ts';
import { diffLinks } from './commands/diff.ts';
import { explore } from './commands/explore.ts';
import { judge } from './commands/judge.ts';
import { list } from './commands/list.ts';
import { replayLink } from './commands/replay.ts';
import { run } from './commands/run.ts';
import { serve } from './commands/serve.ts';
import { shrink } from './commands/shrink.ts';
import type { Terminal } from './terminal/terminal.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal: Terminal = { ink, width: 100, progress: () => undefined };

function runCommand(
  command: string,
  args: readonly string[],
): CommandResult | Promise<CommandResult> {
  if (command === 'list') return list(args, CATALOGUE, terminal);
  if (command === 'run') return run(args, SCENARIOS, terminal);
  if (command === 'replay') return replayLink(args, SCENARIOS, terminal);
  if (command === 'judge') return judge(args, nothing(), terminal, () => 0);
  if (command === 'diff') return diffLinks(args, SCENARIOS);
  if (command === 'shrink') return shrink(args, SCENARIOS, terminal);
  if (command === 'explore') return explore(args, SCENARIOS, terminal);
  if (command === 'serve') return serve(args);
  return check(args, CATALOGUE, terminal, 2);
}

async function* nothing() {
  yield '';
}

const id = 'store/counter';
const REJECTIONS: readonly (readonly [string, RegExp])[] = [
  ['list boats', /^Unknown family or lesson “boats”/],
  ['list --json=yes', /^--json takes no value\.$/],
  ['run', /^Name a lesson to run\. Run “lightcone list”/],
  ['run Counter!', /^The lesson should be an id like store\/put-versus-update/],
  ['run none/at-all', /^Unknown lesson “none\/at-all”\. Did you mean store/],
  ['run ring', /^Unknown lesson “ring”\. Did you mean ring\/\S+, ring\/\S+ or ring\//],
  [
    `run ${id} store/shared-value`,
    /^Unexpected argument “store\/shared-value”\. Name only one lesson/,
  ],
  [`run ${id} --variant`, /^--variant needs a value\.$/],
  [`run ${id} --variant a/b`, /^The variant should be a word/],
  [`run ${id} --seed x`, /^The seed should be a whole number from 0 to 4294967295, not “x”\.$/],
  [`run ${id} --seed -1`, /negative, but is -1\.$/],
  [`run ${id} --seed 1.5`, /not “1\.5”\.$/],
  [`run ${id} --seed 1 --seed 2`, /^--seed is given twice\.$/],
  [`run ${id} --think soon`, /^“think” \(.*\) should be a whole number .*, not the text “soon”\.$/],
  [`run ${id} --param think`, /^--param needs name=value, not “think”\.$/],
  [`run ${id} --param`, /^--param needs a value\.$/],
  [`run ${id} --param __proto__=1`, /^--param needs name=value/],
  [
    `run ${id} --param think=soon`,
    /^“think” \(.*\) should be a whole number .* the text “soon”\.$/,
  ],
  [`run ${id} --param think=1=2`, /not the text “1=2”\.$/],
  [`run ${id} --param thnk=1`, /^store\/counter has no parameter “thnk”\. Did you mean think\?$/],
  [`run ${id} --think 1 --param think=1`, /^The parameter “think” is given twice\.$/],
  [`run ${id} --param think=1 --param think=2`, /^The parameter “think” is given twice\.$/],
  [`run ${id} --think 100000`, /^“think” \(.*\) should be a whole number from 0 to /],
  [
    `run ${id} --thnk 1`,
    /^Unknown option --thnk\. Did you mean --think, .*\? Run “lightcone help run”/,
  ],
  [`run ${id} -x`, /^Unknown option -x\./],
  [`run ${id} --history --transcript`, /^Choose one of --transcript and --history\.$/],
  [`run ${id} --json --transcript`, /^Choose one of --json and --transcript\.$/],
  ['check raft --variant thesis', /^raft\/\w+ has no variant “thesis”\./],
  ['check store/none', /^Unknown lesson “store\/none”\./],
  [`check ${id} --variant best`, /^store\/counter has no variant “best”\. Did you mean /],
  [`check ${id} --variant a/b`, /^The variant should be a word/],
  ['check --variant get-and-update', /^--variant needs a lesson or a family\./],
  [
    `check ${id} store/shared-value --variant get-and-update`,
    /^store\/shared-value has no variant “get-and-update”\. Did you mean /,
  ],
  ['check --seeds many', /^--seeds should be a whole number from 1 to 1000000, not “many”\.$/],
  ['check --seeds 1000001', /not 1000001\.$/],
  [`check ${id} --states 5`, /^--states applies only to your own protocol/],
  [`check ${id} --effort 2`, /^--effort applies only to your own protocol/],
  [`shrink #/${id} --seed 2`, /^--seed applies only to a protocol’s file/],
  [`explore ${id} --seed 2`, /^--seed needs --swarm\./],
  ['check --cores 0', /^--cores should be a whole number from 1 to 256, not 0\.$/],
  ['replay', /^Name a link, in quotes/],
  ['replay #/a #/b', /^Name only one link, in quotes/],
  ['replay #/', /^This link names no lesson/],
  ['replay #/store/nothing?seed=1', /^Unknown lesson/],
  [`replay #/${id}?variant=none`, /^store\/counter has no variant “none”/],
  ['replay nowhere.json', /^In nowhere\.json: The file does not exist\.$/],
  ['replay docs/stale-read.json', /^In docs\/stale-read\.json: This file is not a run: its format/],
  ['diff', /^diff needs two links\. Quote each/],
  [`diff #/${id}`, /^diff needs two links\. Quote each/],
  [`diff #/${id} #/${id} #/${id}`, /^diff needs two links\. Quote each/],
  [`diff #/${id} #/store/nothing`, /^In the second link: Unknown lesson/],
  [`diff #/${id}?variant=none #/${id}`, /^In the first link: store\/counter has no variant “none”/],
  [`diff #/${id} #/${id} --transcript`, /^Unknown option --transcript\./],
  ['judge', /^Name the history files to check, or - for standard input\.$/],
  ['judge --model', /^--model needs a value\.$/],
  ['judge --model regster -', /^Unknown model “regster”\. Did you mean register, \S+ or \S+\?$/],
  ['judge --model banks -', /^Unknown model “banks”\. Did you mean bank, kafka or echo\?$/],
  ['judge --budget 0 -', /^--budget should be a whole number from 1 to 1000000000, not 0\.$/],
  ['judge --initial {"x":} -', /^In --initial: Line 1, column 6: a value was expected\.$/],
  ['judge --initial seven -', /^In --initial: Line 1, column 1: “seven” should be in double/],
  ['judge - -', /^- is given twice, but standard input can be read only once\.$/],
  ['judge -', /^In standard input: This file is empty/],
  ['judge --jsn -', /^Unknown option --jsn\. Did you mean --json, .*\? Run “lightcone help judge”/],
  ['serve page', /^“serve” takes only options/],
  ['serve --port 65536', /^--port should be a whole number from 1 to 65535, not 65536\.$/],
  [`replay #/${id}?fp=12`, /^The fingerprint “fp” should be 16 hexadecimal digits/],
];

test.each(REJECTIONS)('%s', async (line, message) => {
  const [command = '', ...args] = line.split(' ');
  const { out, errors, exit } = await runCommand(command, args);
  expect({ out, errors, exit }).toEqual({
    out: '',
    errors: [expect.stringMatching(message)],
    exit: 2,
  });
});
