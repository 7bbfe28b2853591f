<script setup lang="ts">
/** Shows a request's QR code until a witness has decided, or it expires. */
import { Phone } from 'lucide';
import { computed, onBeforeUnmount, ref, shallowRef, useTemplateRef } from 'vue';
import { t } from '../../../i18n/index.ts';
import { fetchJson } from '../../api.ts';
import { room } from '../../figures.ts';
import AppIcon from '../../parts/AppIcon.vue';
import QrCode from '../../QrCode.vue';
import { asRefused } from '../../query.ts';
import { loadIdentity } from '../identity.ts';
import { useSession, type SignedInOwner } from '../session.ts';
import { useStep, type Step } from '../step.ts';
import { groupSerial, nameWitnesses, toPhoneLink, type CheckOffer } from './offer.ts';
import { TEXTS } from './words.ts';

const { community, secret, isForAction } = defineProps<{
  community: string;
  offer: CheckOffer;
  serial: string;
  secret: string;
  isForAction: boolean;
}>();
const emit = defineEmits<{ back: []; ended: []; confirmed: [owner: SignedInOwner] }>();

const POLL_INTERVAL_MS = 2000;

const step = shallowRef<Step>({ title: TEXTS.title, heading: TEXTS.showCode, back: () => emit('back') });
useStep(step, useTemplateRef<HTMLElement>('heading'));

const claim = loadIdentity(community);
const session = useSession(community);
/** To vote, an owner who has a valid check needs another only if its witness has been barred. */
const barredWitnesses = computed<string[]>(() =>
  session.remembered.flatMap(({ name, check }) =>
    !isForAction && check && name === claim.name ? [check.witness] : [],
  ),
);
const warning = ref('');
let isAsking = false;

async function collect(): Promise<void> {
  const route = `communities/${encodeURIComponent(community)}/owner/check-requests/collect` as const;
  const { owner: id, pass } = await fetchJson(route, { body: { secret }, withCookies: true });
  warning.value = '';
  if (!id || !pass) return;

  await session.renew();
  const owner = session.remembered.find((known) => known.id === id && known.check);
  if (owner) {
    session.keepFresh({ ...owner, pass, isFresh: true });
    emit('confirmed', owner);
  } else {
    warning.value = t(TEXTS.notRemembered);
  }
}

async function poll(): Promise<void> {
  if (isAsking || document.hidden) return;

  isAsking = true;
  try {
    await collect();
  } catch (reason) {
    const { code, message } = asRefused(reason);
    if (code === 'check_request_ended') emit('ended');
    else warning.value = message;
  } finally {
    isAsking = false;
  }
}

const timer = setInterval(() => void poll(), POLL_INTERVAL_MS);
onBeforeUnmount(() => clearInterval(timer));
</script>

<template>
  <div class="task identity id-check">
    <h1 ref="heading" class="above-claim" tabindex="-1">{{ t(TEXTS.showCode) }}</h1>
    <p class="small claim">
      <b>{{ t(room(claim.unit)) }}&emsp;<span lang="zh-CN">{{ claim.name }}</span></b>
    </p>
    <QrCode :text="serial" :label="t(TEXTS.code)" />
    <p class="centre">
      <span class="small soft">{{ t(TEXTS.serial) }}</span>
      {{ ' ' }}
      <b class="keep check-serial">{{ groupSerial(serial) }}</b>
      <br />
      <span class="small soft">{{ t(TEXTS.tenMinutes) }}</span>
    </p>
    <p v-if="warning" class="panel warn small" role="alert">{{ warning }}</p>
    <dl class="panel small">
      <dt>{{ t(TEXTS.who) }}</dt>
      <dd>{{ t(nameWitnesses(offer, barredWitnesses)) }}</dd>
      <template v-if="offer.contact">
        <dt>{{ t(TEXTS.where) }}</dt>
        <dd lang="zh-CN">{{ offer.contact.place }}</dd>
      </template>
      <template v-if="offer.contact?.hours">
        <dt>{{ t(TEXTS.when) }}</dt>
        <dd lang="zh-CN">{{ offer.contact.hours }}</dd>
      </template>
      <dt>{{ t(TEXTS.bring) }}</dt>
      <dd>{{ t(TEXTS.idAndPhone) }}</dd>
    </dl>
    <div v-if="offer.contact" class="foot">
      <a class="button" :href="toPhoneLink(offer.contact)">
        <AppIcon :icon="Phone" />{{ t(TEXTS.call) }}
      </a>
    </div>
  </div>
</template>
