<script setup lang="ts">
/** Shows a submitted form in three sections: points to check, public details, and details for reviewers only. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { W as PUBLIC } from '../../public/candidates/words.ts';
import { REASONS, W } from '../../public/nominations/words.ts';
import { statements } from '../../public/nominations/answers.ts';
import { formatEnglishMonth } from '../calendar.ts';
import { ROLES } from '../words.ts';
import type { Role } from '../screen.ts';
import { formatAddress } from './address.ts';
import type { NominationDetails } from './nominations.ts';
import PhotoView from './PhotoView.vue';
import { SEAT_REMARKS, STATEMENTS, T } from './words.ts';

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
  roles.map((role) => say(ROLES[role as Role] ?? T.origin)).join('、');

/** The points that a reviewer should ask the nominee about. */
const remarks = computed(() => [
  ...(details.has_other_submission ? [say(T.otherSubmission)] : []),
  ...(details.seat ? [say(SEAT_REMARKS[details.seat])] : []),
  ...(nominee.phone_changed_at ? [say(T.phoneWasChanged)] : []),
  ...(details.offices.length > 0 ? [say(T.holds) + formatRoles(details.offices)] : []),
  ...(details.same_name.length > 0 ? [say(T.sameName) + formatRoles(details.same_name)] : []),
  ...statements
    .filter((name) => form.value.statements[name] === true)
    .map((name) => say(T.saysYes) + say(REASONS[name] ?? STATEMENTS[name])),
]);

const birth = computed(() => {
  const { year, month } = form.value.birth;
  return said(`${year}年${month}月`, formatEnglishMonth(`${year}-${String(month).padStart(2, '0')}`));
});
const facts = computed(
  () =>
    [
      [T.unit, say(formatAddress(form.value.address))],
      [T.phone, nominee.phone],
      [T.born, say(birth.value)],
      [T.sex, say(form.value.sex === 'male' ? W.male : W.female)],
      [T.education, form.value.education],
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
      <h2>{{ say(T.check) }}</h2>
      <ul
        ><li v-for="remark in remarks" :key="remark">{{ remark }}</li></ul
      >
    </template>
    <p v-else>✓ {{ say(T.nothing) }}</p>
  </section>
  <section class="card">
    <h2>{{ say(T.publicPart) }}</h2>
    <div class="person">
      <PhotoView v-if="photo" :path="photo" :alt="say(PUBLIC.photoOf) + form.name" />
      <div v-else class="portrait none">{{ say(T.noPhoto) }}</div>
      <div>
        <p lang="zh-CN">{{ [form.political_status, form.occupation].filter(Boolean).join(' · ') }}</p>
        <template v-if="form.resume"
          ><h3>{{ say(PUBLIC.resume) }}</h3><p class="text" lang="zh-CN">{{ form.resume }}</p></template
        >
        <template v-if="form.plans"
          ><h3>{{ say(PUBLIC.plans) }}</h3><p class="text" lang="zh-CN">{{ form.plans }}</p></template
        >
      </div>
    </div>
  </section>
  <section class="card">
    <h2>{{ say(T.privatePart) }}</h2>
    <p class="hint">{{ say(T.namesakesFlat) }}</p>
    <table class="list">
      <tbody>
        <tr v-for="[ name, value ] in facts" v-show="value" :key="name.zh"
          ><th scope="row">{{ say(name) }}</th><td>{{ value }}</td></tr
        >
        <tr v-for="name in statements" :key="name">
          <th scope="row">{{ say(STATEMENTS[name]) }}</th>
          <td
            ><strong v-if="form.statements[name]">{{ say(W.yes) }}</strong
            ><template v-else-if="form.statements[name] === false">{{ say(W.no) }}</template
            ><template v-else>–</template></td
          >
        </tr>
      </tbody>
    </table>
  </section>
</template>
