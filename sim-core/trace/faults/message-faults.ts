/** The verbs for faults of single messages, which are interventions and have no descriptor. */
const DROP = { present: 'drop', past: 'dropped' };

export const MESSAGE_VERBS = {
  drop: DROP,
  dropAt: DROP,
  loseReplies: DROP,
  duplicate: { present: 'duplicate' },
  delay: { present: 'delay' },
  deliver: { present: 'deliver', past: 'delivered' },
  hold: { present: 'hold', past: 'held back' },
  release: { present: 'release', past: 'released' },
};
