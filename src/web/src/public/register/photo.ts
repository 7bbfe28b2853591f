/** Where a registration's pictures come from. */
import type { Registration } from './registry.ts';

export async function drawSample({ name, enrolment }: Registration): Promise<Blob> {
  const { drawSampleId } = await import('../../demo/sample-id.ts');
  return drawSampleId(name, enrolment.own?.code ?? '');
}
