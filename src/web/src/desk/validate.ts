/** Validates a form in the browser. */
import { Refused, type FieldProblem } from '../base/api.ts';
import { t, type Bilingual } from '../i18n/index.ts';

/** Throws if there are problems, so that the form shows them as it shows those that the service finds. */
export function refuseFields(summary: Bilingual, problems: readonly FieldProblem[]): void {
  if (problems.length > 0) throw new Refused('fields', t(summary), 422, 0, '', problems);
}
