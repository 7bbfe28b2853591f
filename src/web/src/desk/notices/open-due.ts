/** Takes the chair from a step straight to the notices that it made due. */
import type { Router } from 'vue-router';
import type { Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { tell } from '../told.ts';
import { isDue } from '../work.ts';

/** Opens the round that contains the notice of this kind, if it is due, and shows `message`. */
export async function openDueNotices(
  router: Router,
  { community, poll }: { readonly community: string; readonly poll: string },
  kind: string,
  message: Bilingual,
): Promise<void> {
  const startingPath = router.currentRoute.value.path;
  const request = api.GET('/api/v1/communities/{community}/tasks', { params: { path: { community } } });
  // The step itself has succeeded, and the notices stay on the task list if this request fails.
  const list = await request.catch(() => undefined);

  const rounds = list?.tasks.filter((one) => one.poll === poll && one.kind === 'write_notice' && isDue(one));
  const task = rounds?.find(({ screen }) => screen.split(/[/,]/).includes(kind));
  if (task && router.currentRoute.value.path === startingPath) await router.push(linkTo(task.screen, community, poll));

  tell(message);
}
