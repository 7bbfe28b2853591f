<script setup lang="ts">
/** Appoints or replaces the trustees. */
import { computed, useTemplateRef } from 'vue';
import type { Form } from '../../base/form.ts';
import { t } from '../../i18n/index.ts';
import FormDialog from '../parts/FormDialog.vue';
import type { Preparation } from './steps.ts';
import TrusteeFields from './TrusteeFields.vue';
import { STEPS, TEXTS } from './words.ts';

const { preparation } = defineProps<{ preparation: Preparation }>();
const fields = useTemplateRef<{ appoint: (key: Form['key'], anew: boolean) => Promise<void> }>('fields');
/** Whether the current trustees have submitted key material, which replacing them would discard. */
const hasSubmissions = computed(() => Boolean(preparation.trustees?.messages.length));

async function submit(key: Form['key']): Promise<void> {
  await fields.value?.appoint(key, hasSubmissions.value);
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    class="growing"
    :heading="t(hasSubmissions ? TEXTS.anew : STEPS.trustees.name)"
    :button="t(TEXTS.name)"
    :submit="submit"
  >
    <p v-if="hasSubmissions" class="panel warn">{{ t(TEXTS.anewNote) }}</p>
    <TrusteeFields ref="fields" :preparation="preparation" :wrong="wrong" />
  </FormDialog>
</template>
