/**
 * Text of `lightcone help` and `lightcone --version`. This file is plain JavaScript, so that it
 * prints without the TypeScript loader. The compiler still type-checks it.
 */
import { readFileSync } from 'node:fs';

const ABOUT = {
  init: `
lightcone init [file] [--assignment id] [--list]
    Writes a small protocol to start from (default: mine.ts), and never overwrites a file.
    docs/guide/writing-protocols.md is the tutorial.
    --assignment   Writes the starter file of a coding assignment instead (default: <id>.ts).
    --list         Lists the coding assignments.`,
  open: `
lightcone open <./mine.ts | files…> [--port n] [the import flags of convert]
    Serves the playground with your protocol until Ctrl+C, and runs the file again after each save.
    Given the files that convert takes, it serves their diagram instead, and prints its URL.
    Given a link or a run file, it serves that run. Only this machine can connect.
    --port         The first port to try (default 4173).`,
  convert: `
lightcone convert files… [--to recording | mermaid | edn] [--claim c | --view] [--lanes a,b]
                  [--list] [--model m] [--consistency c] [--initial json]
                  [--nil-means-empty] [--budget n] [--trace id] [--input name] [--logged-times]
                  [--expression regex] [--from t] [--until t]
    Prints files as a recording, as a Mermaid sequence diagram or as Jepsen EDN. It reads histories,
    Jepsen and Maelstrom folders, spans (OTLP, Jaeger, Zipkin), ShiViz logs and recordings, also
    with gzip; - is standard input. Standard error says what it assumed. See docs/guide/importing.md.
    It also converts one link or run file, without the other flags.
    --claim        Draws this claim's witness in Mermaid (default: that of the first failure).
    --view         Draws all events instead, up to 100 messages. --lanes, --from and --until do too.
    --list         Lists the traces, executions or inputs of the files.
    The import flags:
    --model, --consistency, --initial, --nil-means-empty, --budget
                   As for judge. --model none draws a history without a verdict.
    --trace        The trace or execution to convert, or all.
    --input        The run or file to convert, if there are several.
    --logged-times Does not correct the clock skew of spans.
    --expression   The regular expression of a ShiViz log.
    --from, --until
                   A stretch of time after the first event, such as 1.5s, 200ms or 40steps.`,
  list: `
lightcone list [id|family]... [--json]
    Lists lessons with their concepts, variants, default seeds and parameters. The standalone models
    follow them, and "list models" lists only those. Every command takes a model like a lesson.
    "list live" lists the live clusters, which check and explore do not take.`,
  run: `
lightcone run <id | ./mine.ts> [--variant v] [--seed n] [--param name=value]...
              [--json | --transcript | --history | --recording | --mermaid | --edn]
    Runs a lesson or your protocol once, and prints its verdicts, fingerprint and link.
    A link or a run file also works. The options then replace its variant, seed and parameters.
    --param        Sets a parameter to a number or text. --think 60 is short for --param think=60.
    --transcript   Prints one event per line.
    --history      Prints the operations as a history file for judge.
    --recording    Prints the whole run as a file that the page can open.
    --mermaid      Prints a sequence diagram of the first violation, or of the run's start.
    --edn          Prints the operations and faults as a Jepsen history.`,
  check: `
lightcone check [ids… | ./mine.ts…] [--variant v] [--seeds n] [--states n] [--effort x] [--strict]
                [--cores n] [--json] [--shard 3/8 [--out file]]
    Runs each variant over many seeds, and compares each claim with the lesson's expectation: it
    holds, it is always violated, or it is violated at about a stated rate. A claim is not exercised
    if its premise occurred in no run. A family name, such as raft, selects all of its lessons. If a
    lesson has an outcome table, check prints it for every choice of the parameter.
    For each safety claim, it shows the stored model-checking result, or why the claim was only
    sampled. Use explore to model-check the current code.
    For your own protocols (files or links), check runs the seeds and the model checker. If that is
    incomplete, a guided search of longer runs follows. A violation counts whichever of them finds
    it. The summary separates what was model-checked from what was only not found.
    --variant      Checks only this variant.
    --seeds        Uses the seeds 1 to n (default 200).
    --states       For your own protocol, stops the model checker at n states (default 100000).
                   0 skips every search.
    --effort       Scales the budget of the guided search (default 1; 0.5 halves it; 0 skips it).
    --strict       For your own protocol, fails on a warning or a claim that is not fully checked.
    --cores        Number of workers (default: as many as the CPU and memory limits allow).
    --shard 3/8    Runs the third of eight shards, and prints the result for merge.
    --out          Writes the shard's result to a file.`,
  replay: `
lightcone replay "<link>" [--json | --transcript | --history | --recording | --mermaid | --edn]
    Replays a link, and checks that the run has the link's fingerprint. Give a full URL or its
    fragment, in quotes, because the shell interprets # and &. A run file (lightcone-run.json) also
    works, and - reads either from standard input. If the lesson has been corrected since, replay
    says how, and suggests the nearest seed that shows the bug. A link's code runs in QuickJS
    unless --trust is given, and replay says which.`,
  shrink: `
lightcone shrink <"link" | ./mine.ts [--variant v] [--seed n] [--effort x]>
                 [--claim c] [--seeds n] [--states n] [--json | --test]
    Shrinks a failing run to a minimal counterexample, and prints its steps, verdict and link. It
    also accepts a run file. For a claim about time or the end of a run, it removes only faults.
    For your own protocol, it finds the failing run itself: first by model checking, then among
    1000 seeds, and then by the guided search of check.
    --variant      The variant (default: the first one that has a violation).
    --seed         Shrinks the run of this seed instead.
    --effort       Scales the budget of the guided search, as in check.
    --claim        The claim (default: the one selected in the link, or the first violated one).
    --seeds        Shrinks n failing seeds and keeps the best result (default 10).
    --states       Searches n states for a shorter run (default 200000; 0 skips the search).
    --test         Prints a regression test that replays the steps.`,
  diff: `
lightcone diff "<link>" "<link>" [--json]
    Compares two runs, and describes the first event in which they differ. Either link may be a run
    file, or - for standard input.`,
  judge: `
lightcone judge [--consistency c] [--model m] [--initial json] [--budget n] [--strict] [--json]
                [--nil-means-empty] files…
    Checks whether histories are linearizable. A history has the format of docs/reference/history-format.md,
    or is Jepsen's (EDN, JSON or log lines), or a Jepsen or Maelstrom folder. Gzip works, - is
    standard input, and *.json works in every shell. It also recognises and checks the workloads of
    docs/reference/workloads.md: transactions, bank, g-set, broadcast, pn-counter, unique-ids, echo and kafka.
    It warns about whatever it skipped or guessed that could change the verdict. A history that
    needs more than half a gigabyte of memory gets the verdict unknown.
    --consistency  linearizable (the default), sequential, or causal (reads and writes only).
                   For transactions: read-uncommitted, read-committed, snapshot-isolation,
                   serializable, or strict-serializable (the default).
    --model        Overrides the model or workload that the history names, or that its operations
                   suggest. set and counter check for linearizability.
    --initial      Sets the initial state as JSON: one for all keys, such as 0, or {"key": state}.
    --nil-means-empty
                   Checks the reads of nil in a Jepsen history. By default they say nothing.
    --budget       Limits the search steps, divided among the keys (default 20000000). A long history
                   gets more by default. Each key of a Jepsen history gets the whole budget.
    --strict       Treats a warning as a failure.`,
  test: `
lightcone test -w <workload> --bin <program> [Maelstrom's flags] [--seed n] [--real-time]
               [--no-shrink] [--open] [--out file] [--cores n] [--json] [--shard 3/8] [-- args…]
    Tests a program that speaks Maelstrom's protocol, and shrinks its first failure to a figure.
    JavaScript, TypeScript and Go source run in virtual time, and replay exactly. Any other
    executable runs in real time. The program has all your rights. See docs/guide/testing-programs.md.
    -w, --workload echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka,
                   txn-list-append, txn-rw-register, or lin-kv (the default).
    --node-count, --concurrency
                   The nodes (default 5), and the clients (default 1n: one per node).
    --time-limit, --rate
                   The seconds of requests (default 60), and the requests per second (default 5).
    --latency, --latency-dist
                   The mean in ms (default 0); constant (the default), uniform or exponential.
    --nemesis      Any of partition,kill,pause,loss,duplicate,clock (default: none).
    --nemesis-interval, --recovery
                   The mean seconds between faults and repairs, and the seconds before the final
                   reads (both default to 10).
    --topology     grid (the default), line, total, tree, tree2, tree3 or tree4.
    --availability The share of requests that must succeed: total, or 0 to 1.
    --consistency-models, --key-count, --max-txn-length, --max-writes-per-key
                   As in Maelstrom. The default model is strict-serializable.
    --test-count   The number of seeds (default: 20, fewer for large runs, and 1 in real time).
    --seed         The first seed (default 1).
    --real-time    Runs JavaScript or Go as processes too.
    --open         Serves the figure until Ctrl+C, with each node's standard error.
    --out          Writes the figure as a recording. With --shard, it writes the shard, as in check.`,
  grade: `
lightcone grade [--pack file | --assignment id | --protocol ./assignment.ts [--role r]...]
                [--seeds n] [--states n] [--steps] [--trust] [--cores n] [--json | --csv]
                (files… | --mutants)
    Grades students' submissions. Prints a class table, and the three most common wrong answers with
    a link to each run. Accepts answers files, links, folders, and tables, exports or chat logs that
    contain links (CSV, HTML, JSON, text); *.json works in every shell. Every row and link is graded
    or reported as unreadable. See docs/guide/teaching.md.
    --pack         The course: a pack file with its solutions, ninety-minutes, semester or syllabus.
                   A pack among the files is found automatically. Its assignments are graded too.
    --csv          Prints one row per student, for a gradebook.
    --protocol     Grades code instead: .ts files and playground links. Only the handlers under test
                   are the student's, and they run in QuickJS. Your file supplies all the rest.
    --assignment   Grades code against a built-in assignment (see init --list), and prints a minimal
                   counterexample for each failure.
    --role         A role under test (default: the roles without a script, or else all).
    --seeds        The number of random runs per student (default: as many as the budget allows).
    --states       Limits the model checker (default: by the budget); 0 skips the searches.
    --steps        Prints the steps of each run that fails.
    --cores        The number of threads that grade code (default: all cores).
    --mutants      Tests the grader of --assignment or --protocol instead: grades the solution, the
                   starter and every mutant of the solution, and lists the mutants that pass.`,
  explore: `
lightcone explore <id | ./mine.ts> [--variant v] [--claim c]... [--json] [--memory mb]
                  [--crashes n] [--losses n] [--duplicates n] [--partitions n]
                  [--timeouts [part/timer=]n]...
                  [--no-symmetry] [--size n] [--depth n [--shard 3/8 [--out file]] | --seeds n]
                  [--swarm [--searches n] [--steps n] [--seed n] [--cores n] [--shard 3/8]]
                  [--liveness [--states n]]
    Model-checks a variant's minimal model. For each claim, reports that it holds in every reachable
    state, or prints a minimal counterexample. "lightcone explore models" lists standalone models,
    which are small protocols without a lesson.
    --claim        Checks only the named claims.
    --crashes, --losses, --duplicates, --partitions, --timeouts
                   Override the model's fault budgets.
    --memory       Limits the memory for states, in MB (default 512).
    --no-symmetry  Turns off symmetry reduction.
    --size         Sets the number of nodes in a standalone model.
    --depth        Searches all runs of up to n steps. A lesson without a minimal model is searched
                   at full size. --shard and --out then work as in check.
    --seeds        Samples the seeds 1 to n instead, and counts the new states per thousand runs.
    --swarm        Runs many small, different searches instead, until one finds a violation. They go
                   deeper and beyond the model's timer budgets, and prove nothing. Budgets and
                   --depth are then upper limits, and --memory is per worker (default 128).
                   --cores, --shard and --out work as in check.
    --searches     The number of searches in a swarm (default 64).
    --steps        The maximum number of steps in a search (default 20000).
    --seed         Selects a different set of searches (default 1).
    --liveness     Searches for livelocks instead: fair cycles on which an eventually claim stays
                   unmet. Prints each as a lasso. Timers have no budgets, so the search stops after
                   --states states (default 100000). A livelock that random draws can end is
                   reported, but is not a failure.`,
  merge: `
lightcone merge [--json] [--strict] files…
    Combines the shards of one command, and prints the result that a single machine would. Files
    that are not shards are reported and skipped; *.json works in every shell.
    docs/guide/many-machines.md has a CI matrix and a Kubernetes Job.
    --strict       As for check.`,
  serve: `
lightcone serve [--port n] [--host h]
    Serves the page until Ctrl+C, and prints its URL.
    --port         The first port to try (default 4173). A browser keeps saved answers and courses
                   separately for each port.
    --host         The address to listen on. The default is 127.0.0.1 and ::1, so only this machine
                   can connect. --host 0.0.0.0 lets others connect.`,
};

const EXITS = {
  init: '0 on success; 2 if the file exists or cannot be written.',
  open: '0 when stopped; 2 for invalid input, or if the page has not been built.',
  convert: '0 on success, whatever the verdict; 2 for invalid input, or if EDN would change it.',
  list: '0 on success; 2 for invalid input.',
  run: `0 if the run finished; 1 if a run of your own protocol violates a claim (observations do
not count); 2 for invalid input or a run that was cut off.`,
  check: `0 if every expectation is met; 1 if one is not, if no claim of a variant was
exercised, or with --strict for a warning or an unchecked claim; 2 for invalid input, even in one of
several files. A shard exits with 0 for any result.`,
  replay: `0 if the run matches, or the link has no fingerprint; 1 if it differs; 2 for invalid
input, a run that was cut off, or an intervention that did not apply. An edit in a released link
that no longer applies is skipped, and gives 0 or 1.`,
  shrink: `0 if the run was shrunk; 1 if it violates no claim; 2 for invalid input or a run that
cannot be shrunk.`,
  diff: '0 if the runs are identical; 1 if they differ; 2 for invalid input.',
  judge: `0 if all histories are valid; 1 if one is not, or if a run's results.edn rejects it;
2 for invalid input, an unknown verdict, or a warning with --strict.`,
  test: `0 if every run holds; 1 if one is violated, or a node crashes or breaks the protocol; 2
for invalid input, an API that virtual time lacks, an endless loop, a flood, or no verdict.`,
  grade: `0 if every submission was graded; 1 if some were unreadable; 2 for invalid input, or if
none was readable. With --mutants, 1 if the solution does not pass, the starter passes, or a mutant
passes without a written reason.`,
  explore: `0 if no violation was found; 1 if a claim is violated (observations do not count); 2
for invalid input, if memory ran out first, or if a claim named by --claim, or every claim, was not
exercised or not judged. Your own protocol also gives 1 if a claim named in breaks holds, or if a
possibility is never reached.`,
  merge: `0 or 1, as the command on a single machine; 2 for invalid input, a missing shard, or
shards that do not belong together.`,
  serve: '0 when stopped; 2 for invalid input, or if the page has not been built.',
};

const OVERVIEW = `Lightcone: a deterministic simulator for distributed systems.
${Object.values(ABOUT)
  .join('\n')
  .replace(/^(?=.)/gm, '  ')}

  --family <folder>
      Adds the lessons of an outside family. Works with every command that names a lesson.

  --trust
      Runs the code in a link or a shard directly, with all your rights. Without this flag, such code
      runs in QuickJS, which is isolated but slower. A file that you name is always trusted.

  lightcone help [command]
      Prints this text, or the help for one command. --help after a command does the same.

  lightcone --version

Exit status (see "lightcone help <command>" for details):
  0   Success.
  1   check, replay, diff, judge, test or explore found a violation or a difference, a run of your
      own protocol violated a claim, shrink found no violation, or grade could not read some files.
      merge exits as its command would.
  2   Invalid input, or no verdict: a run was cut off, an intervention did not apply, explore ran
      out of memory or exercised nothing, judge or test could not decide, or judge warned under
      --strict.
  70  Lightcone is not built, had an internal error, or could not write its output.`;

/** @typedef {keyof typeof ABOUT} Command */

export const COMMANDS = /** @type {readonly Command[]} */ (Object.keys(ABOUT));

/**
 * Returns the help or version text that the arguments ask for, or null if a command has to run.
 *
 * @param {readonly string[]} args
 * @returns {string | null}
 */
export function getHelpText([command, ...args]) {
  if (command === '--version') return readVersion();
  if (command === undefined || isHelp(command)) return describeCommand(args[0]);
  // The arguments after -- are a tested program's.
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  return own.some(isHelp) ? describeCommand(command) : null;
}

/** @param {string} word */
function isHelp(word) {
  return ['help', '--help', '-h'].includes(word);
}

/** @param {string | undefined} word */
function describeCommand(word) {
  const command = COMMANDS.find((one) => one === word);
  if (command === undefined) return OVERVIEW;
  return `${ABOUT[command].trimStart()}\n\nExit status: ${EXITS[command]}`;
}

/** @returns {string} */
function readVersion() {
  const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
  return JSON.parse(manifest).version;
}
