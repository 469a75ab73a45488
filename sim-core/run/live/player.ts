/** A live run for programs, such as tests. It keeps the spec that the server needs. */
import { assert } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import type { Micros } from '../../base/time.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { TraceData } from '../../trace/columns.ts';
import type { LiveAction } from './actions.ts';
import { narrateLesson } from './captions/lessons/narrator.ts';
import { createLiveServer, type LiveServer } from './server.ts';
import {
  applyView,
  toFinishRequest,
  type LiveRequest,
  type LiveSetup,
  type LiveView,
} from './view.ts';

export class LivePlayer {
  readonly setup: LiveSetup;
  spec: RunSpec;
  /** The trace of the whole run. `view` has only a window of it. */
  trace: TraceData;

  private constructor(
    private readonly serve: (request: LiveRequest) => ReturnType<LiveServer>,
    private readonly getServedTrace: () => TraceData,
    requested: RunSpec,
    public view: LiveView,
  ) {
    assert(view.setup !== undefined, 'a view has the setup that was requested');
    this.setup = view.setup;
    this.spec = applyView(requested, view);
    this.trace = getServedTrace();
  }

  static start(scenarios: readonly Scenario[], spec: RunSpec): Result<LivePlayer> {
    let served: TraceData;
    const server = createLiveServer((trace) => void (served = trace));
    const serve = (request: LiveRequest) => server(scenarios, request, narrateLesson);
    const view = serve({ spec, needsSetup: true });
    return view.ok ? ok(new LivePlayer(serve, () => served, spec, view.value)) : view;
  }

  act(...actions: readonly (LiveAction | string)[]): Result<LiveView> {
    return this.move({ spec: this.spec, actions });
  }

  advance(by: Micros): Result<LiveView> {
    return this.move({ spec: { ...this.spec, ends: this.view.ends + by, open: true } });
  }

  finish(): Result<LiveView> {
    return this.move(toFinishRequest(this.spec));
  }

  /** Returns the view at an earlier time. */
  look(at: Micros, span: Micros = 0): Result<LiveView> {
    return this.serve({ spec: this.spec, at, span });
  }

  private move(request: LiveRequest): Result<LiveView> {
    const view = this.serve(request);
    if (!view.ok) return view;
    this.spec = applyView(request.spec, view.value);
    this.view = view.value;
    this.trace = this.getServedTrace();
    return view;
  }
}
