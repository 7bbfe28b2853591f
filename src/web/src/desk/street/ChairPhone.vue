<script setup lang="ts">
/** Shows a chair's phone number. It is loaded only on request, because each access is logged. */
import { ref } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { labelled } from '../words.ts';
import { TEXTS } from './words.ts';

const { community, account } = defineProps<{
  community: string;
  /** The community's name. */
  name: string;
  account: string;
}>();
const phone = ref<string | null>();
const [revealPhone, { sending, problem }] = useAction(async () => {
  const request = { params: { path: { community, account } }, body: { purpose: 'call' } };
  phone.value = (await api.POST('/api/v1/communities/{community}/staff/{account}/contact', request)).phone ?? null;
});
</script>

<template>
  <small aria-live="polite">
    <a v-if="phone" :href="`tel:${phone}`">{{ phone }}</a>
    <template v-else-if="phone === null">{{ t(TEXTS.noPhone) }}</template>
    <button
      v-else
      type="button"
      class="chair-phone"
      :title="t(TEXTS.lookIsLogged)"
      :aria-label="t(labelled(TEXTS.chairPhone, name))"
      :disabled="sending"
      @click="revealPhone"
    >
      {{ t(TEXTS.chairPhone) }}
    </button>
  </small>
  <FormProblem :problem="problem" />
</template>
