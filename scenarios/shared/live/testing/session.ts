/** A live run for tests, which reads the results of its commands. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { toBugVariant, type Suggestion } from '../../../../sim-core/lesson/live.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import type { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { startLive, unwrap } from './play.ts';

export class Session {
  readonly player: LivePlayer;

  constructor(scenario: Scenario, changes: Partial<RunSpec> = {}) {
    this.player = startLive(scenario, changes);
  }

  static follow(scenario: Scenario, { bugs = [], parameters = {}, delay = 0, steps }: Suggestion) {
    const session = new Session(scenario, { variant: toBugVariant(bugs), parameters });
    session.do('', delay / ms(1));
    const results = steps.map(({ lines, takes }) => session.do(lines.join('; '), takes / ms(1)));
    return { session, results };
  }

  /** Gives a line and waits. Returns the operations that ended meanwhile, such as "A read 1". */
  do(line: string, milliseconds = 0): string[] {
    const { player } = this;
    const first = player.view.events;
    if (line !== '') unwrap(player.act(line));
    const { ends } = unwrap(player.advance(ms(milliseconds)));
    const { trace: data, indexes } = unwrap(player.look(ends, ms(milliseconds + 1)));
    const trace = openTrace(data);
    return [...indexes.entries()].flatMap(([event, index]) => {
      const { kind, node, type, why, data: result } = trace.event(event);
      if (index < first || kind !== 'end') return [];
      const { error, value } = getFields(result);
      return [`${node} ${type} ${String(error || (value ?? why))}`];
    });
  }

  listViolated(): string[] {
    const { verdicts } = this.player.view;
    return verdicts.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim);
  }
}
