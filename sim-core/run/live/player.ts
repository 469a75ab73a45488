/** A live run for programs, such as tests. It keeps the spec that the server needs. */
import { assert } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import type { Micros } from '../../base/time.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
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
  spec: RunSpec;

  private constructor(
    private readonly serve: (request: LiveRequest) => ReturnType<LiveServer>,
    requested: RunSpec,
    public view: LiveView,
    readonly setup: LiveSetup,
  ) {
    this.spec = applyView(requested, view);
  }

  static start(scenarios: readonly Scenario[], spec: RunSpec): Result<LivePlayer> {
    const server = createLiveServer();
    const serve = (request: LiveRequest) => server(scenarios, request, narrateLesson);
    const view = serve({ spec, needsSetup: true });
    if (!view.ok) return view;
    assert(view.value.setup !== undefined, 'a view has the setup that was requested');
    return ok(new LivePlayer(serve, spec, view.value, view.value.setup));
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
    if (view.ok) [this.spec, this.view] = [applyView(request.spec, view.value), view.value];
    return view;
  }
}
