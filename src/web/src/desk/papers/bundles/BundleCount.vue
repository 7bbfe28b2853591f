<script setup lang="ts">
/** Opens the signed-in person's draft of the count or recount. */
import { onBeforeUnmount } from 'vue';
import AskedPart from '../../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../../base/query.ts';
import { service } from '../../../base/service.ts';
import { t } from '../../../i18n/index.ts';
import { api, read } from '../../client.ts';
import { NEXT } from '../../timeline/words.ts';
import { session } from '../../session.ts';
import BundleEntry from './BundleEntry.vue';
import { openCountDraft } from './count-draft.ts';
import { importEarlierDraft } from './earlier-draft.ts';
import { BUNDLES } from './words.ts';
import './bundles.css';

const { poll } = defineProps<{ poll: Schema<'Poll'>; papers: Schema<'Papers'> }>();
defineEmits<{ submitted: [] }>();

const params = { path: { community: poll.community, poll: poll.id } };
const opened = useQuery(async () => {
  const [{ areas }, { key }] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/areas', { params })),
    read(api.POST('/api/v1/communities/{community}/polls/{poll}/papers/draft-key', { params })),
  ]);

  const draft = openCountDraft(poll.id, key, areas.length);
  const earlier = importEarlierDraft(`count/${poll.id}/${session.me?.id}`, poll.items, draft);
  return { areas, draft, earlier };
});

const synchronize = (event: StorageEvent): void => opened.value?.draft.synchronize(event);
window.addEventListener('storage', synchronize);
onBeforeUnmount(() => window.removeEventListener('storage', synchronize));
</script>

<template>
  <AskedPart v-slot="{ value: { areas, draft, earlier } }" :asked="opened">
    <p v-if="poll.id === service.tourPoll" class="panel warn">{{ t(NEXT.demoCounts) }}</p>
    <p v-if="earlier" class="panel warn">{{ t(BUNDLES[earlier]) }}</p>
    <p v-if="draft.unsaved.size > 0" class="panel bad" role="alert">{{ t(BUNDLES.unsaved) }}</p>
    <p v-if="draft.damaged.size > 0" class="panel bad" role="alert">
      {{ t(BUNDLES.damaged) }}{{ [...draft.damaged].map((index) => index + 1).join(', ') }}
    </p>
    <BundleEntry :poll="poll" :papers="papers" :areas="areas" :draft="draft" @submitted="$emit('submitted')" />
  </AskedPart>
</template>
