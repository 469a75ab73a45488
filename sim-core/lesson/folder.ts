/** The folder of a lesson's sources: `store/counter` is in `scenarios/store/lessons/counter`. */

export function getLessonFolder(id: string): string {
  return `scenarios/${id.replace('/', '/lessons/')}`;
}
