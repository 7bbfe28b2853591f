<script setup lang="ts">
/**
 * Shows an owner's receipts one at a time, as a card with scalable text and as a picture to save. If the slot is
 * filled, Save becomes the screen's main button, next to the slot's content.
 */
import { computed, ref, useTemplateRef } from 'vue';
import { moment } from '../../base/figures.ts';
import { OWN_LINE_KEY, remember } from '../../base/memory.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { pictureOf } from '../../base/picture.ts';
import QrCode from '../../base/QrCode.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, langOf, t, type Bilingual } from '../../i18n/index.ts';
import type { Receipt, ReceiptLine } from './receipt.ts';
import './receipts.css';
import { formatEntryNumber, getReceiptTitle, getResponseLabel, TEXTS } from './words.ts';

const { receipts, list, title, communityName, kind, isShown, hasEnded } = defineProps<{
  /** One or more receipts. They are verified only once, so change the component's `key` when they change. */
  receipts: readonly Receipt[];
  /** The id of the list or petition. */
  list: string;
  title: string;
  communityName: string;
  kind: Bilingual;
  isShown: (line: ReceiptLine) => boolean;
  /** After closing, owners return for the verification report, so that becomes the main button. */
  hasEnded?: boolean;
  /** A line right below the card. */
  hint?: Bilingual;
}>();
defineSlots<{ default?(): unknown }>();

const checked = useQuery(async () => {
  const { checkReceipt } = await import('./check.ts');
  return receipts.map((receipt) => checkReceipt(receipt, list, isShown));
});
// Default to the response that counts, or to the newest comment.
const chosenNumber = ref(receipts.filter(({ line }) => line !== undefined).pop()?.number);
const hasOutdated = receipts.length > 1 && receipts.some(({ line }) => line === undefined);
const chosen = computed(() => checked.value?.find(({ number }) => number === chosenNumber.value) ?? checked.value?.[0]);

const lines = computed((): [string, ...string[]] => {
  if (!chosen.value) return [title];
  const { number, time, fingerprint } = chosen.value;
  const recorded = [getResponseLabel(number), ...(time === undefined ? [] : [moment(time)])].map(t).join(' · ');
  // The QR code contains no key, so the fingerprint is the only record of which key the page used.
  return [title, `${communityName} · ${t(getReceiptTitle(kind))}`, recorded, t(TEXTS.fingerprint), fingerprint];
});
const picture = computed(
  () => chosen.value && pictureOf(lines.value, chosen.value.link, [TEXTS.scanToCheck, TEXTS.noName].map(t).join(' · ')),
);
const fileName = computed(() => `yepiao-${list.slice(-8)}-${chosen.value?.number ?? 0}.png`);

function passResponseToVerifier(): void {
  const line = receipts.find(({ number }) => number === chosen.value?.number)?.line;
  if (line !== undefined) remember(OWN_LINE_KEY, line);
}

const section = useTemplateRef<HTMLElement>('section');
/** Shows the picture with instructions to press and hold it, because WeChat cannot save files. */
function showPicture(): void {
  const fold = section.value?.querySelector('details');
  if (!fold) return;
  fold.open = true;
  fold.scrollIntoView();
}
</script>

<template>
  <section ref="section" class="line-receipt">
    <h2 class="unseen">{{ t(TEXTS.receipt) }}</h2>
    <AskedPart v-slot="{ value }" :asked="checked">
      <p v-if="value.some(({ isValid }) => !isValid)" class="panel bad" role="alert">{{ t(TEXTS.unsound) }}</p>
      <div v-if="chosen" class="stub">
        <p class="top">
          <span class="small"><span lang="zh-CN">{{ communityName }}</span> · {{ t(getReceiptTitle(kind)) }}</span>
          <br />
          <b :lang="langOf(bilingual(title, title))">{{ title }}</b>
        </p>
        <div class="recorded small">
          <p><span class="soft">{{ t(TEXTS.entry) }}</span> <b>{{ t(formatEntryNumber(chosen.number)) }}</b></p>
          <p v-if="chosen.time !== undefined">
            <span class="soft">{{ t(TEXTS.time) }}</span> <b>{{ t(moment(chosen.time)) }}</b>
          </p>
        </div>
        <div class="scan">
          <QrCode
            :text="chosen.link"
            :label="[getReceiptTitle(kind), getResponseLabel(chosen.number)].map(t).join(' ')"
          />
          <p class="small">
            <b>{{ t(TEXTS.scanToCheck) }}</b>
            <br />
            <span class="soft">{{ t(TEXTS.noName) }}</span>
          </p>
        </div>
      </div>
      <p v-if="hint" class="small soft centre">{{ t(hint) }}</p>
      <p class="small">{{ t(TEXTS.why) }} {{ picture ? '' : t(TEXTS.notDrawn) }}</p>
      <p v-if="hasOutdated" class="small"><b>{{ t(TEXTS.renewed) }}</b></p>
      <FoldPart v-if="picture" :title="t(TEXTS.picture)">
        <p class="small">{{ t(TEXTS.hold) }}</p>
        <img class="kept" :src="picture" :alt="lines.join(' ')" />
      </FoldPart>
      <a
        v-if="picture && (hasEnded || !$slots['default'])"
        class="button"
        :href="picture"
        :download="fileName"
        @click="showPicture"
      >
        {{ t(TEXTS.save) }}
      </a>
      <p v-if="!(hasEnded && $slots['default'])">
        <a class="quiet" :href="chosen?.link" @click="passResponseToVerifier">{{ t(TEXTS.check) }}</a>
      </p>
      <template v-if="value.length > 1">
        <p class="small soft">{{ t(TEXTS.choose) }}</p>
        <div class="numbers">
          <button
            v-for="{ number } in value"
            :key="number"
            type="button"
            class="quiet"
            :aria-pressed="number === chosen?.number"
            @click="chosenNumber = number"
          >
            {{ t(getResponseLabel(number)) }}
          </button>
        </div>
      </template>
    </AskedPart>
  </section>
  <div v-if="$slots['default']" class="foot" :class="{ two: hasEnded ? chosen : picture }">
    <slot />
    <a v-if="hasEnded && chosen" class="button main" :href="chosen.link" @click="passResponseToVerifier">
      {{ t(TEXTS.check) }}
    </a>
    <a v-else-if="picture" class="button main" :href="picture" :download="fileName" @click="showPicture">
      {{ t(TEXTS.save) }}
    </a>
  </div>
</template>
