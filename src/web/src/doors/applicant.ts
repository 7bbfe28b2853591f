/** Looks up whose twelve digits these are. Neither they nor the owner's full name are stored. */
import { shallowRef } from 'vue';
import { Refused } from '../base/api.ts';
import { useForm } from '../base/form.ts';
import type { Schema } from '../base/query.ts';
import { api } from '../desk/client.ts';
import { t } from '../i18n/index.ts';
import { catchUp, toOptions } from './phone.ts';
import { TEXTS } from './words.ts';

export type Applicant = Schema<'OwnerToCheck'> & { readonly serial: string };

export function useApplicant(community: string) {
  const applicant = shallowRef<Applicant>();
  const { sending, problem, send } = useForm();

  const lookUp = (serial: string): Promise<void> =>
    send(async () => {
      // The server can refuse whoever delivered the slip only once it knows about the delivery.
      if (!(await catchUp())) throw new Refused('offline', t(TEXTS.needsSignal));

      const request = { ...toOptions({ community }), body: { serial } };
      applicant.value = {
        ...(await api.POST('/api/v1/communities/{community}/check-requests/look', request)),
        serial,
      };
    });
  return { applicant, sending, problem, lookUp };
}
