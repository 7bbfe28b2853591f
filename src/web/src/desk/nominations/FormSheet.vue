<script setup lang="ts">
/** Shows a submitted form in three sections: points to check, public details, and details for reviewers only. */
import { computed } from 'vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { W as PUBLIC } from '../../public/candidates/words.ts';
import { REASONS, W as NOMINATION_TEXTS } from '../../public/nominations/words.ts';
import { statements } from '../../public/nominations/answers.ts';
import { formatEnglishMonth } from '../calendar.ts';
import { ROLES } from '../words.ts';
import type { Role } from '../screen.ts';
import { formatAddress } from './address.ts';
import type { NominationDetails } from './nominations.ts';
import PhotoView from './PhotoView.vue';
import { SEAT_REMARKS, STATEMENTS, TEXTS } from './words.ts';

const { community, poll, details, nominee } = defineProps<{
  community: string;
  poll: string;
  details: NominationDetails;
  nominee: Schema<'Nominee'>;
}>();

const form = computed(() => nominee.form);
const photo = computed(() => {
  const { id } = details.photos.find(({ digest }) => digest === form.value.photo) ?? {};
  return id && `/api/v1/communities/${community}/polls/${poll}/nominations/${details.nomination.id}/photos/${id}`;
});
const formatRoles = (roles: readonly string[]): string =>
  roles.map((role) => t(ROLES[role as Role] ?? TEXTS.origin)).join('、');

/** The points that a reviewer should ask the nominee about. */
const remarks = computed(() => [
  ...(details.has_other_submission ? [t(TEXTS.otherSubmission)] : []),
  ...(details.seat ? [t(SEAT_REMARKS[details.seat])] : []),
  ...(details.offices.length > 0 ? [t(TEXTS.holds) + formatRoles(details.offices)] : []),
  ...(details.same_name.length > 0 ? [t(TEXTS.sameName) + formatRoles(details.same_name)] : []),
  ...statements
    .filter((name) => form.value.statements[name] === true)
    .map((name) => t(TEXTS.saysYes) + t(REASONS[name] ?? STATEMENTS[name])),
]);

const birth = computed(() => {
  const { year, month } = form.value.birth;
  return bilingual(`${year}年${month}月`, formatEnglishMonth(`${year}-${String(month).padStart(2, '0')}`));
});
const facts = computed(
  () =>
    [
      [TEXTS.unit, t(formatAddress(form.value.address))],
      [TEXTS.phone, nominee.phone],
      [TEXTS.born, t(birth.value)],
      [TEXTS.sex, t(form.value.sex === 'male' ? NOMINATION_TEXTS.male : NOMINATION_TEXTS.female)],
      [TEXTS.education, form.value.education],
    ] as const,
);
</script>

<template>
  <section
    v-if="remarks.length > 0 || !(details.doubt || details.form_state)"
    class="card"
    :class="{ warn: remarks.length > 0 }"
  >
    <template v-if="remarks.length > 0">
      <h2>{{ t(TEXTS.check) }}</h2>
      <ul>
        <li v-for="remark in remarks" :key="remark">{{ remark }}</li>
      </ul>
    </template>
    <p v-else>✓ {{ t(TEXTS.nothing) }}</p>
  </section>
  <section class="card">
    <h2>{{ t(TEXTS.publicPart) }}</h2>
    <div class="person">
      <PhotoView v-if="photo" :path="photo" :alt="t(PUBLIC.photoOf) + form.name" />
      <div v-else class="portrait none">{{ t(TEXTS.noPhoto) }}</div>
      <div>
        <p lang="zh-CN">{{ [form.political_status, form.occupation].filter(Boolean).join(' · ') }}</p>
        <template v-if="form.resume">
          <h3>{{ t(PUBLIC.resume) }}</h3>
          <p class="text" lang="zh-CN">{{ form.resume }}</p>
        </template>
        <template v-if="form.plans">
          <h3>{{ t(PUBLIC.plans) }}</h3>
          <p class="text" lang="zh-CN">{{ form.plans }}</p>
        </template>
      </div>
    </div>
  </section>
  <section class="card">
    <h2>{{ t(TEXTS.privatePart) }}</h2>
    <p class="hint">{{ t(TEXTS.namesakesFlat) }}</p>
    <table class="list">
      <tbody>
        <tr v-for="[ name, value ] in facts" v-show="value" :key="name.zh">
          <th scope="row">{{ t(name) }}</th>
          <td>{{ value }}</td>
        </tr>
        <tr v-for="name in statements" :key="name">
          <th scope="row">{{ t(STATEMENTS[name]) }}</th>
          <td>
            <strong v-if="form.statements[name]">{{ t(NOMINATION_TEXTS.yes) }}</strong>
            <template v-else-if="form.statements[name] === false">{{ t(NOMINATION_TEXTS.no) }}</template>
            <template v-else>–</template>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
