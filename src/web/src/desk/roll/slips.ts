/** Prints an owner's slip and corrects its delivery records. */
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';

export type Slip = Schema<'SlipListed'>;

export interface PrintedSlip {
  /** A page to print. */
  readonly html: string;
  /** Identifies the slip when its delivery is recorded. */
  readonly serial: string;
}

export async function printSlip(community: string, poll: string, number: number): Promise<PrintedSlip> {
  const html = await api.POST('/api/v1/communities/{community}/polls/{poll}/slips/sheet', {
    params: { path: { community, poll } },
    body: { number, size: 'whole' },
    parseAs: 'text',
  });

  // Requesting the serial separately would log a second access to the owner's credential.
  const serial = /class="serial">([^<]+)</.exec(html)?.[1] ?? '';
  return { html, serial };
}

/** Marks the record of a delivery as wrong. */
export async function retractDelivery(
  poll: PollPath,
  delivery: string,
  because: Schema<'WhyTakenBack'>,
  header: Readonly<Record<string, string>> = {},
): Promise<void> {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/slips/deliveries/{delivery}/take-back', {
    params: { path: { ...poll, delivery }, header },
    body: { because },
  });
}
