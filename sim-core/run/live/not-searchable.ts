/** The reason why seeds and the model checker say nothing about a live cluster or a live run. */
export const NOT_SEARCHABLE =
  'Checking and exploring give no commands and ignore a run’s actions, so they would say nothing ' +
  'about a live cluster or a live run. Play it on the page, and pass its link to replay or shrink.';
