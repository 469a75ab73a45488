/**
 * What `lightcone help` and `lightcone --version` say. Nothing else is loaded for them, not even
 * what reads TypeScript: so this is plain JavaScript, and the compiler checks it all the same.
 */
import { readFileSync } from 'node:fs';

const ABOUT = {
  list: `
lightcone list [id|family]... [--json]
    The scenarios, their variants, their first seeds and their parameters: all of them, or those
    that are named.`,
  run: `
lightcone run <id> [--variant v] [--seed n] [--param name=value]...
                   [--json | --transcript | --history | --recording]
    One run: its verdicts, its fingerprint and its link. --param sets a parameter of the lesson, a
    number or a text, and may be there for each; --think 60 is short for --param think=60.
    --transcript prints one event a line, --history its operations as a file for judge, --recording
    all of it as a file for the page.`,
  check: `
lightcone check [ids…] [--variant v] [--seeds n] [--cores n] [--json] [--shard 3/8 [--out file]]
    Runs every variant, or the one named, with the seeds 1 to n (200) and holds each claim against
    what its scenario expects: that it holds, breaks, or is violated in about the stated share of
    the runs. A claim is not exercised if its premise occurred in no run. The name of a
    family, raft, stands for all of its scenarios. Where a lesson has a table of a claim, it is made
    too, with every choice in it. It starts as many workers as its CPU and memory limits allow, or
    --cores. With --shard 3/8 it does the third of eight shares of the runs, and prints what it found
    for merge, or writes it to the file that --out names. For each safety claim it shows the
    model-checking result that is on record, or why there is none. It does not search: explore
    does.`,
  replay: `
lightcone replay "<link>" [--json | --transcript | --history | --recording]
    The run of a link, and whether it is the one that the link's maker saw. A whole address will
    do, or what follows its #; in quotes, because a shell keeps # and & for itself. It also takes
    the name of a run file (lightcone-run.json), or - to read either from standard input. If the
    lesson was corrected since, it says how, and offers the nearest seed that shows the bug.`,
  shrink: `
lightcone shrink "<link>" [--claim c] [--seeds n] [--states n] [--json | --test]
    The few steps of a failing run that matter, with their verdict and their link. The claim is the
    one named, or lit in the link, or the first that is violated. The run is shrunk under n failing
    seeds (10) and the best is kept. Then a search through n states (200000; 0: none) says whether
    there is a shorter one. Where a claim is about time or about the end, only faults are left out.
    --test prints a test file that holds the steps. The name of a run's file will do as well.`,
  diff: `
lightcone diff "<link>" "<link>" [--json]
    Whether two links lead to the same run, and if not, the first event in which the runs differ.
    Either may be a run file, or - for standard input.`,
  judge: `
lightcone judge [--model m] [--initial json] [--budget n] [--strict] [--json] files…
    Checks whether histories are linearizable. A history is JSON or JSON Lines; - is standard input,
    and *.json works in every shell. docs/history-format.md describes the format and the models.
    It warns about a misspelt or unknown error name, and about a history in which nothing was
    checked; with --strict a warning fails. --initial gives the objects' first states, as JSON:
    {"key": state}. --budget limits the steps of the search, shared among the keys (20000000). The
    search uses at most half a gigabyte of memory; a history that needs more is unknown.`,
  grade: `
lightcone grade [--pack file] [--json | --csv] files…
    Grades what students handed in. Prints a table of the class, and the three commonest wrong
    answers with a run that shows each. Takes files of answers, links, folders, and tables, exports
    or chat logs with links in them (CSV, HTML, JSON, text); *.json is understood in every shell.
    Every row and link is graded or reported as unreadable. --csv writes one row per student for a
    gradebook. --pack names the course: the file with the solutions to its own questions,
    ninety-minutes, or semester. A pack among the files need not be named. See docs/teaching.md.`,
  explore: `
lightcone explore <id> [--variant v] [--claim c]... [--json] [--memory mb] [--no-symmetry]
                       [--crashes n] [--losses n] [--duplicates n] [--timeouts [part/timer=]n]...
                       [--size n] [--depth n [--shard 3/8 [--out file]] | --seeds n]
    All states of the variant's smallest configuration, within its budgets or those that are named,
    and for each claim that it holds in all of them, or the shortest run that violates it. --memory
    is the most that states may take (512); --no-symmetry keeps nodes that are alike apart.
    --depth asks for all runs of up to n steps; a lesson without a smallest configuration is then
    searched as it is, and the work can be shared out as that of check. With --seeds there is no
    search: it tells of the claims in runs with the seeds 1 to n, and how many new states each
    thousand of them has found. "lightcone explore models" lists small protocols that have no
    lesson; --size says how many nodes they have.`,
  merge: `
lightcone merge [--json] files…
    Puts together what the shards of one command found, and answers as that command would have on
    one machine. *.json is understood in every shell; what is no shard is named and left out. A CI
    matrix and a Kubernetes Job are in docs/many-machines.md.`,
  serve: `
lightcone serve [--port n] [--host h]
    Serves the page until Ctrl+C, and prints its address. It uses port n (4173), or the next free
    one; a browser keeps saved answers and courses separately for each port. By default it listens
    on 127.0.0.1 and ::1, so only this machine can connect. --host 0.0.0.0 lets others connect.`,
};

const EXITS = {
  list: '0, all is well; 2, bad input.',
  run: `0, it ran; 2, bad input, or the run was cut off.`,
  check: `0, every expectation is met; 1, one of them is not, or no claim of a variant was exercised;
2, bad input. A shard exits with 0 whatever it found.`,
  replay: `0, it is the same run, or the link does not say; 1, it is another; 2, bad input,
or the run was cut off or did not have what the link's interventions name. An edit of a released
link that no longer applies is skipped, and gives 0 or 1.`,
  shrink: `0, it was shrunk; 1, the run violates nothing; 2, bad input, or a run that cannot be
shrunk.`,
  diff: '0, it is the same run; 1, it is another; 2, bad input.',
  judge: `0, all are linearizable; 1, one of them is not; 2, bad input, a history that
could not be decided, or a warning with --strict.`,
  grade: `0, all that was handed in is in the table; 1, some of it could not be read, and is named;
2, bad input, or none of it could be read.`,
  explore: `0, no claim is violated as far as was asked; 1, one is (an observation does not
count); 2, bad input, memory ran out first, or a claim named by --claim, or every claim, was not
exercised or not judged.`,
  merge: `0 or 1, as the command on one machine; 2, bad input, or a shard is missing,
or the shards do not belong together.`,
  serve: '0, it was ended; 2, bad input, or there is no built page.',
};

const WHOLE = `Lightcone: runs of distributed protocols, from a terminal.
${Object.values(ABOUT)
  .join('\n')
  .replace(/^(?=.)/gm, '  ')}

  --family <folder>, after any command but judge and serve: the lessons of a family that stands
      elsewhere are known too.

  lightcone help [command]
      This, or what one command does. So does --help after a command.

  lightcone --version

Exit status: 0, all is as it should be; 1, a check, a replay, a diff or a judge found otherwise,
(explore) a claim is violated, (shrink) the run violates nothing, or (grade) some of the files could
not be read; 2, bad input, (run, replay) a run that was cut off or did not have what its
interventions name, (explore) memory ran out or nothing was exercised, or (judge) a history that
could not be decided, or a warning with --strict. merge exits as its command would have.
Any command exits with 70 if Lightcone is not built, has an internal error, or cannot write its
output.`;

/** @typedef {keyof typeof ABOUT} Command */

export const COMMANDS = /** @type {readonly Command[]} */ (Object.keys(ABOUT));

/**
 * What can be said without doing anything; null if there is something to do.
 *
 * @param {readonly string[]} args
 * @returns {string | null}
 */
export function toldAtOnce([command, ...args]) {
  if (command === '--version') return version();
  if (command === undefined || isHelp(command)) return helpOn(args[0]);
  return args.some(isHelp) ? helpOn(command) : null;
}

/** @param {string} word */
function isHelp(word) {
  return ['help', '--help', '-h'].includes(word);
}

/** @param {string | undefined} word */
function helpOn(word) {
  const command = COMMANDS.find((one) => one === word);
  if (command === undefined) return WHOLE;
  return `${ABOUT[command].trimStart()}\n\nExit status: ${EXITS[command]}`;
}

/** @returns {string} */
function version() {
  const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
  return JSON.parse(manifest).version;
}
