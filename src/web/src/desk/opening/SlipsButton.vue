<script setup lang="ts">
/** A button that opens the dialog for printing slips. Its attributes go on the button. */
import { ref } from 'vue';
import { t } from '../../i18n/index.ts';
import SlipsDialog from './SlipsDialog.vue';
import { SLIP_TEXTS } from './words.ts';

defineOptions({ inheritAttrs: false });
defineProps<{ community: string; poll: string }>();
const isOpen = ref(false);
</script>

<template>
  <button v-bind="$attrs" type="button" @click="isOpen = true">{{ t(SLIP_TEXTS.heading) }}</button>
  <!-- Teleported so that the dialog does not inherit styles from the button's surroundings. -->
  <Teleport v-if="isOpen" to="#content">
    <SlipsDialog :community="community" :poll="poll" @close="isOpen = false" />
  </Teleport>
</template>
