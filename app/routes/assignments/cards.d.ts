/** The assignments' cards as plain data, without their protocols (`scripts/build/`). */
declare module '*/assignments/all.ts?data' {
  type Card = import('../../../scenarios/assignments/all.ts').AssignmentCard;
  export const ASSIGNMENTS: readonly Card[];
}
