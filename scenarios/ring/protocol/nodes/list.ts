/** Name of the lock on a member’s list, as a part and in facts. */
export const LIST = 'list';
