<script setup lang="ts">
/** What the applicant says and what the roll says, for comparison with her photo and documents. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { area, dayNamed } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { linkToFlat } from '../roll/flats.ts';
import { flatOf, type Details, type Work } from './claims.ts';
import { PHOTO_TEXTS, TEXTS } from './words.ts';

const { details, work } = defineProps<{ community: string; details: Details; work: Work | undefined }>();

/** The roll may have the name in another script. Then every holder is a candidate, and is shown by name. */
const idEndings = computed<string[]>(() => {
  const holders = details.on_roll ?? [];
  const namesakes = holders.filter(({ name }) => name === details.claimant?.name);
  if (namesakes.length > 0) return namesakes.flatMap((holder) => holder.last_four ?? []);
  return holders.flatMap(({ name, last_four: ending }) => (ending ? `${name} ${ending}` : []));
});

const isOnlyIdentity = computed<boolean>(() => work === 'photo' || work === 'live');
/** A live check shows the applicant's number itself, because a call to it must not count as one. */
const showsPhone = computed<boolean>(() => (work === 'photo' ? details.claim.state === 'rejected' : work !== 'live'));
</script>

<template>
  <p v-if="!details.claimant">{{ t(TEXTS.erased) }}</p>
  <dl v-else class="claim-facts">
    <div>
      <dt>{{ t(TEXTS.name) }}</dt>
      <dd class="row">
        <strong lang="zh-CN">{{ details.claimant.name }}</strong>
        <span v-if="details.is_name_on_roll" class="tag good">
          <AppIcon :icon="Check" />{{ t(TEXTS.listed) }}
        </span>
        <span v-else class="tag warn">{{ t(TEXTS.unlisted) }}</span>
      </dd>
    </div>

    <div v-if="isOnlyIdentity">
      <dt>{{ t(PHOTO_TEXTS.idEnding) }}</dt>
      <dd v-for="ending in idEndings" :key="ending"><strong lang="zh-CN">{{ ending }}</strong></dd>
      <dd v-if="idEndings.length === 0">{{ t(PHOTO_TEXTS.noId) }}</dd>
    </div>
    <div v-else>
      <dt>{{ t(TEXTS.onRoll) }}</dt>
      <dd v-if="!details.on_roll">{{ t(details.base ? TEXTS.notOnRoll : TEXTS.noRoll) }}</dd>
      <dd v-else-if="details.is_owner_unknown">{{ t(TEXTS.ownerUnknown) }}</dd>
      <template v-else>
        <dd v-for="(holder, index) in details.on_roll" :key="index">
          <b lang="zh-CN">{{ holder.name }}</b>
          <small v-if="holder.last_four"> · {{ t(TEXTS.lastFour) }} {{ holder.last_four }}</small>
          <small v-if="holder.share"> · {{ t(TEXTS.share) }} {{ holder.share }}</small>
          <small v-if="holder.certificate"> · {{ t(TEXTS.certificate) }} {{ holder.certificate }}</small>
        </dd>
      </template>
      <dd v-if="details.area_centi_m2 !== undefined">
        {{ t(area(details.area_centi_m2)) }} ·
        <RouterLink :to="linkToFlat(community, flatOf(details.claim))">{{ t(TEXTS.flat) }}</RouterLink>
      </dd>
    </div>

    <template v-if="details.enrolment?.code && work !== 'live'">
      <div>
        <dt>{{ t(PHOTO_TEXTS.note) }}</dt>
        <dd>
          <strong lang="zh-CN">
            {{ PHOTO_TEXTS.noteWords }}
            {{ details.enrolment.code.replace(/^\d{3}/, '$& ') }}
          </strong>
        </dd>
      </div>
      <div v-if="work !== 'record'">
        <dt>{{ t(PHOTO_TEXTS.idCard) }}</dt>
        <dd><strong>{{ t(PHOTO_TEXTS.original) }}</strong></dd>
        <dd v-if="work === 'photo'"><small>{{ t(PHOTO_TEXTS.noCopies) }}</small></dd>
      </div>
    </template>

    <div v-if="details.claimant.phone && showsPhone">
      <dt>{{ t(details.claim.is_phone_change ? TEXTS.newPhone : TEXTS.phone) }}</dt>
      <dd><a :href="`tel:${details.claimant.phone}`">{{ details.claimant.phone }}</a></dd>
      <dd v-if="details.is_phone_proven"><small>✓ {{ t(TEXTS.phoneProven) }}</small></dd>
      <dd v-else-if="details.claim.is_phone_change"><small>{{ t(TEXTS.phoneUnproven) }}</small></dd>
    </div>
    <div v-if="details.claim.due_on">
      <dt>{{ t(TEXTS.promised) }}</dt>
      <dd>{{ t(dayNamed(details.claim.due_on)) }}</dd>
    </div>
    <div v-if="details.claimant.note">
      <dt>{{ t(TEXTS.note) }}</dt>
      <dd class="text" lang="zh-CN">{{ details.claimant.note }}</dd>
    </div>
  </dl>
</template>
