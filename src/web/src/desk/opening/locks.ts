/** The requests that lock a poll's voter list and setup. */
import type { Form } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import { readPreparation, usesServiceKey, type Preparation } from './steps.ts';

/** Who generates the credentials. */
export type Maker = Schema<'CredentialMaker'>;

export async function lockVoters(path: PollPath, maker: Maker, key?: Form['key']): Promise<void> {
  const body = maker === 'service' ? { made_by: 'service' as const } : { made_by: 'authority' as const };
  const params = { path, header: key?.(body) ?? {} };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/voters', { params, body });
}

/** Lists the warnings about locking the voter list, which all concern an independent authority. */
export const listMakerWarnings = ({ warnings }: Schema<'PollRoad'>, maker: Maker): Schema<'StepWarning'>[] =>
  maker === 'authority' ? warnings.filter(({ step }) => step === 'freeze_voters') : [];

/** Lists the warnings that the chair must accept. They concern the trustees, whom the service's key would replace. */
export function listLockWarnings(preparation: Preparation): Schema<'StepWarning'>[] {
  if (usesServiceKey(preparation)) return [];
  return preparation.timeline.warnings.filter(({ step }) => step === 'prepare_opening');
}

/** The default is the longest extension, because the option cannot be added later. It is empty if there is none. */
export const proposeExtension = ({ timeline }: Preparation): string => timeline.extension_ends?.slice(-1)[0] ?? '';

export async function lockSetup(preparation: Preparation, extendUntil: string, key?: Form['key']): Promise<void> {
  const { community, id: poll } = preparation.poll;
  const body = { service_key: usesServiceKey(preparation), extend_until: extendUntil || null };
  const params = { path: { community, poll }, header: key?.(body) ?? {} };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/opening', { params, body });
}

/** Locks the setup with the defaults, unless a key is missing or there is a warning. Returns whether it did. */
export async function lockSetupIfReady({ community, poll }: PollPath): Promise<boolean> {
  const preparation = await readPreparation(community, poll);
  const hasKey = usesServiceKey(preparation) || preparation.trustees?.list !== undefined;
  if (!hasKey || listLockWarnings(preparation).length > 0) return false;

  await lockSetup(preparation, proposeExtension(preparation));
  return true;
}
