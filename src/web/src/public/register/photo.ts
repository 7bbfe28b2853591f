/** Where a registration's pictures come from. */
import type { Registration } from './registry.ts';

/** Empties the input, so that the same file can be chosen again. */
export function takeFile({ target }: Event): File | undefined {
  const input = target as HTMLInputElement;
  const [file] = input.files ?? [];
  input.value = '';
  return file;
}

export async function drawSample({ name, enrolment }: Registration): Promise<Blob> {
  const { drawSampleId } = await import('../../demo/sample-id.ts');
  return drawSampleId(name, enrolment.own?.code ?? '');
}
