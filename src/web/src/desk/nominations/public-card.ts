/** Builds a nominee's public card from their form, before anything is published. */
import { onBeforeUnmount, shallowRef, watch } from 'vue';
import { ageBand } from '../../base/age-band.ts';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { download } from '../client.ts';
import type { NominationDetails } from './nominations.ts';
import type { NominationPath } from './requests.ts';

/** In the result, `photo` is a URL path that only staff can load. */
export function toCandidate(
  { community, poll, nomination }: NominationPath,
  { photos }: NominationDetails,
  form: Schema<'SubmittedForm'>,
): Schema<'Candidate'> {
  const { name, address, birth, political_status, occupation, resume, plans } = form;
  const photo = photos.find(({ digest }) => digest === form.photo);

  return {
    name,
    building: address.building,
    age_band: ageBand(birth, serviceNow()),
    resume,
    plans,
    ...(political_status !== undefined && { political_status }),
    ...(occupation !== undefined && { occupation }),
    ...(photo && {
      photo: `/api/v1/communities/${community}/polls/${poll}/nominations/${nomination}/photos/${photo.id}`,
    }),
  };
}

/** Downloads a photo, and keeps an object URL for it while the component is mounted. */
export function usePhoto(getPath: () => string | undefined) {
  const url = shallowRef<string>();
  const hasFailed = shallowRef<boolean>(false);

  function release(): void {
    if (url.value) URL.revokeObjectURL(url.value);
    url.value = undefined;
  }

  async function load(path: string | undefined): Promise<void> {
    const photo = path ? await download(path, 'image/jpeg').catch(() => undefined) : undefined;
    if (path !== getPath()) return;

    release();
    hasFailed.value = path !== undefined && photo === undefined;
    if (photo) url.value = URL.createObjectURL(photo);
  }

  watch(getPath, load, { immediate: true });
  onBeforeUnmount(release);

  return { url, hasFailed };
}
